import type { AnyRule } from './engine/define-rule.ts'
import { rules } from './rules/index.ts'

const byId = new Map(rules.map((rule) => [rule.id, rule]))

/** A stored problem may name a rule that no longer exists. */
export const findRule = (id: string): AnyRule | undefined => byId.get(id)
