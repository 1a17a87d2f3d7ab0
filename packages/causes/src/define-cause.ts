import type { Context, Knowledge, Values } from './context.ts'
import type { RepairBuilder } from './repairs/index.ts'

/** A failed task or call. `type` is PVE's task type, such as `qmstart`. */
export type Failure = { type?: string | null; status?: string | null; log: readonly string[] }

/**
 * `title` is a clause in lower case without placeholders, which follows "web does not start: ". `detail` says what has
 * happened, with the captured values. `remedy` says what to do, without placeholders.
 */
type Texts = readonly [title: string, detail: string, remedy: string]

export type CauseDefinition = {
  /** In kebab case; never reused. */
  id: string
  /** The line that proves the cause. Named groups become values. */
  match: RegExp | readonly RegExp[]
  /** `symptom`: only counts if nothing else is found. `inconclusive`: the same, and the remedy is the next check. */
  rank?: 'symptom' | 'inconclusive'
  /** Causes that are consequences or vaguer forms of this one. */
  overrides?: readonly string[]
  /** Compares the match with what Steward knows. Returns further values, or null if the entry does not apply. */
  refine?(context: Context): Values | null
  /** Whether the cause is known to have gone, which makes a retry the repair. */
  isGone?(context: Context): boolean
  /** For a restore: the fault lies in the backup, its key, or missing privileges, and not in the environment. */
  blames?: 'backup' | 'key' | 'privileges'
  en: Texts
  zh: Texts
  commands?: readonly string[]
  /** The gentlest first. */
  repairs?: readonly RepairBuilder[]
  /** Logs for which this must be the likeliest cause. They are the entry's tests. */
  examples: readonly (string | { log: string; type?: string; known?: Knowledge })[]
}
