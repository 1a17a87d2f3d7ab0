import { ruleTraits } from './generated/rule-traits.ts'
import type { RuleTraits } from './rule-trait-types.ts'

/** A stored problem may name a rule that no longer exists. */
export const ruleTraitsOf = (rule: string): RuleTraits => ruleTraits[rule] ?? {}
