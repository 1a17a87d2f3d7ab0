import type { Context, Knowledge, Values } from './context.ts'
import type { Operation } from './log/operation.ts'
import type { RepairBuilder } from './repairs/index.ts'

/** A failed task or call. `type` is PVE's task type, such as `qmstart`. */
export type Failure = { type?: string | null; status?: string | null; log: readonly string[] }

/**
 * `title` is a clause in lower case without placeholders, which follows "web does not start: ". `detail` says what has
 * happened, with the captured values. `remedy` says what to do, without placeholders.
 */
type Texts = readonly [title: string, detail: string, remedy: string]

/** Why Steward offers no repair for a cause. */
export const manualReasons = {
  hardware: 'needs work on hardware or firmware',
  shell: 'needs root’s shell on the node',
  guest: 'needs work inside the guest',
  remote: 'needs a change on another system',
  request: 'needs another request, which only the user can choose',
  secret: 'needs a password, key or permission that Steward does not have',
} as const

export type CauseDefinition = {
  /** In kebab case; never reused. */
  id: string
  /** The line that proves the cause, in upper or lower case. Named groups become values. */
  match: RegExp | readonly RegExp[]
  /** Some line of the log must also match this. Named groups become values. */
  requires?: RegExp
  /** No line of the log may match this. */
  unless?: RegExp
  /** Only applies if the failure is known to be one of these operations. */
  during?: readonly Operation[]
  /** Also looks at warnings, which are otherwise taken to be routine. */
  inWarnings?: true
  /** For a message of the journal: the programs that print it. Its patterns begin with `^`. */
  programs?: readonly string[]
  /** `symptom`: only counts if nothing else is found. `inconclusive`: the same, and the remedy is the next check. */
  rank?: 'symptom' | 'inconclusive'
  /** Causes that are consequences or vaguer forms of this one. */
  overrides?: readonly string[]
  /** The rest of the log is the output of the owner's script, which may say anything. */
  overridesAll?: true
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
  /** Required without `repairs`. */
  manual?: keyof typeof manualReasons
  /** Logs for which this must be the likeliest cause. Each alternative of `match` needs one; `…` marks a cut. */
  examples: readonly (string | { log: string; type?: string; known?: Knowledge })[]
}
