import type { EffectKind, FindingArea } from '@steward/contracts'
import type { RuleInput, InputName, RuleInputs } from './rule-input.ts'

export type Severity = 'critical' | 'warning' | 'notice'
export type Profile = 'home' | 'production'

/** The subject of a problem. `id` is the row's id (a VMID, a node's name, `node/storage`), or a part of that object. */
export type Subject = {
  kind: 'cluster' | 'guest' | 'node' | 'storage' | 'task' | 'job' | 'user' | 'steward'
  id: string
}
export const subjectKey = (subject: Subject) => `${subject.kind}/${subject.id}`

/** One value that supports the result: its name, PVE's value, the call, and the time. Values are untrusted input. */
export type Evidence = { what: string; value: string; call: string; readAt: number | null }

export type Params = Readonly<Record<string, string | number>>

export type RuleMatch = {
  subject: Subject
  /** For the texts `rules:<id>.*`; names and PVE's words are escaped when they are shown. */
  params?: Params
  evidence: readonly Evidence[]
  /** Overrides the severity of the rule for this problem. */
  severity?: Severity
  /** A value that decides it was requested but has not arrived yet: the problem is recorded, but not reported. */
  unsure?: boolean
  /** When it began (Unix seconds), if the rule only reports it later or PVE gives the time. */
  began?: number
  /** Subjects whose problems are consequences of this one: they are grouped below it and remain visible there. */
  explains?: readonly Subject[]
}

/** A threshold with its unit and default values. */
export type Setting = {
  unit: 'percent' | 'days' | 'hours' | 'minutes' | 'seconds' | 'count' | 'ratio'
  home: number
  production: number
  min: number
  max: number
}
export type Settings = Readonly<Record<string, Setting>>

export type Context<S extends Settings> = {
  /** Unix seconds. Rules have no clock of their own. */
  now: number
  /** Whether this many seconds have passed since then. If not, the rule runs again when they have. */
  passed: (since: number, seconds: number) => boolean
  settings: { readonly [K in keyof S]: number }
  profile: Profile
}

/** Which plans a problem appears in: those with one of these effects on the problem's subject. */
export type RuleEffects = {
  blocks?: readonly EffectKind[]
  /** Only warns while the problem is not critical. */
  blocksIfCritical?: readonly EffectKind[]
  warns?: readonly EffectKind[]
  /** `cluster`: effects on any object. `storage`: only effects on the storages that the problem is about or explains. */
  scope?: 'cluster' | 'storage'
}

export type Rule<N extends InputName = InputName, S extends Settings = Settings, W extends InputName = never> = {
  /** Names the problem in kebab case, without a severity; never reused, and equal to the file's name. */
  id: string
  area: FindingArea
  severity: Severity
  /** Required if the problem can be a warning or critical. */
  effects?: RuleEffects | 'none'
  /** Profiles in which the rule is off, because it would be noise there. */
  offIn?: readonly Profile[]
  needs: readonly N[]
  /** Optional input that improves the result; the rule also runs without it. */
  wants?: readonly W[]
  settings?: S
  /**
   * Whether the problem stays until a user acts, and so is shown without confirmation. Only needed where the kind of
   * input does not decide it, or decides it wrongly (`confirmation.ts`).
   */
  lasting?: boolean
  /** How many seconds the problem has to last before it is reported, so that a short disturbance causes no alarm. */
  confirmSec?: number
  /**
   * For present states that PVE itself reports (a missing node, no quorum): the problem begins with the first reading
   * that shows it, unless `confirmSec` is set, and ends with the first that does not.
   */
  atOnce?: true
  /** Confirmed by the next reading, whenever that comes: for rare readings, the time alone would confirm it. */
  secondReading?: true
  /** Why no simulated world shows the problem; without this, one of them must. */
  onlyInTests?: string
  /** A guide with exact commands (`guides:<name>`), or a guided run if there is one. */
  fix: string
  learnMore?: `https://${string}`
  check(facts: Pick<RuleInput, N> & Pick<RuleInputs, W>, context: Context<S>): readonly RuleMatch[]
}

/**
 * Any rule, whatever input it needs. Only the runner may call `check`, because it takes `needs` and `settings` into
 * account.
 */
export type AnyRule = Omit<Rule, 'check' | 'settings' | 'needs' | 'wants'> & {
  needs: readonly InputName[]
  wants?: readonly InputName[]
  settings?: Settings
  check(facts: never, context: never): readonly RuleMatch[]
}

/** Checks the types of a rule: it cannot read input that is not in `needs`, or a setting that does not exist. */
export const defineRule = <
  const N extends InputName,
  const S extends Settings = Record<never, never>,
  const W extends InputName = never,
>(
  rule: Rule<N, S, W>,
): Rule<N, S, W> => rule
