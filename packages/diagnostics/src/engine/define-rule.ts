import type { RepairBuilder } from '@steward/causes/repairs'
import type {
  EffectKind,
  Explanation,
  FindingArea,
  GuestWithoutMetrics,
  RuleTraits,
  RunbookId,
} from '@steward/contracts'
import type { RuleInput, InputName, RuleInputs } from './rule-input.ts'
import type { SettingGroup } from './setting-causes.ts'

export type Severity = 'critical' | 'warning' | 'notice'
/** `outage`: something does not work now. `risk`: it may fail or lose data. `advice`: it could be set up better. */
export type Impact = 'outage' | 'risk' | 'advice'
/**
 * Why a problem is no longer reported. One that is `gone` is resolved unless it returns soon, and a `repaired` one at
 * once. An `unchecked` one stays open, and an `obsolete` one is closed without a notification.
 */
export type Absence = 'gone' | 'repaired' | 'unchecked' | 'obsolete'
export type Profile = 'home' | 'production'

/** The subject of a problem. `id` is the row's id (a VMID, a node's name, `node/storage`), or a part of that object. */
export type ProblemSubject = {
  kind: 'cluster' | 'guest' | 'node' | 'storage' | 'task' | 'job' | 'user' | 'steward'
  id: string
}
export const subjectKey = (subject: ProblemSubject) => `${subject.kind}/${subject.id}`

/** A value that supports a finding, with its name, the API call that returned it, and when. Values are untrusted. */
export type Evidence = { what: string; value: string; call: string; readAt: number | null }

export type MessageParams = Readonly<Record<string, string | number>>

export type RuleMatch = {
  subject: ProblemSubject
  /** Parameters for the strings `rules:<id>.*`. Names and PVE's messages are escaped when they are shown. */
  params?: MessageParams
  evidence: readonly Evidence[]
  /** The cause goes into the headline, and its repairs come before those of the rule. */
  explanation?: Explanation | undefined
  /** Overrides the severity of the rule for this problem. */
  severity?: Severity
  impact?: Impact
  /** True while a deciding value has been requested but has not arrived. The problem is recorded, but not reported. */
  unsure?: boolean
  /** Another source shows the same, so the problem needs no further confirmation. */
  isConfirmed?: boolean
  /** A node that is only slow or still booting shows the same. Pages show the problem, but nobody is woken for it yet. */
  mayPass?: boolean
  /** When the problem began (Unix seconds). Set it if the rule only reports it later, or if PVE gives the time. */
  began?: number
  /** Subjects whose problems are consequences of this one: they are grouped below it and remain visible there. */
  explains?: readonly ProblemSubject[]
  /** The same for single problems, by ID, where other problems of their subject are unrelated. */
  includes?: readonly string[]
}

/** A threshold with its unit and default values. */
export type ThresholdDefinition = {
  unit: 'percent' | 'days' | 'hours' | 'minutes' | 'seconds' | 'count' | 'ratio'
  home: number
  production: number
  min: number
  max: number
}
export type ThresholdDefinitions = Readonly<Record<string, ThresholdDefinition>>

export type RuleContext<S extends ThresholdDefinitions> = {
  /** Unix seconds. Rules have no clock of their own. */
  now: number
  /** Whether `seconds` have passed since `since`. If not, the rule is run again once they have. */
  passed: (since: number, seconds: number) => boolean
  settings: { readonly [K in keyof S]: number }
  profile: Profile
}

/** How a rule departs from the default, by which its problems warn in every plan that touches their subject. */
export type RuleEffects = {
  blocks?: readonly EffectKind[]
  /** Effects that are blocked while the problem is critical, and otherwise only get a warning. */
  blocksIfCritical?: readonly EffectKind[]
  /** Effects that the problem endangers: it warns even if it is ignored, and holds back a scheduled change. */
  warns?: readonly EffectKind[]
  /** `cluster`: effects on any object. `storage`: only effects on the storages that the problem is about or explains. */
  scope?: 'cluster' | 'storage'
  /** Leaves the problem out of all plans, or of those that only rely on its subject. The effects above still apply. */
  optOut?: { from: 'all' | 'dependents'; reason: string }
}

/** How a rule departs from the usual notifications. */
export type RuleNotification = {
  /** A parameter whose change is news, although the problem has stayed open. */
  againOn?: string
  /** It is news when it takes the lead of an incident anew, because it cannot wait for an ordinary update. */
  againOnReturn?: true
  /** `silent`: it reports single events, whose end fixes nothing. `device-removed`: it only ends with its device. */
  end?: 'silent' | 'device-removed'
  /** For a guest, the link leads to the first page among its repairs. */
  opensRepair?: true
}

export type Rule<
  N extends InputName = InputName,
  S extends ThresholdDefinitions = ThresholdDefinitions,
  W extends InputName = never,
> = {
  /** Names the problem in kebab case, without a severity; never reused, and equal to the file's name. */
  id: string
  area: FindingArea
  severity: Severity
  traits?: RuleTraits
  effects?: RuleEffects
  /** Whether the rule checks templates, for a fault that every clone inherits. They appear to it as stopped guests. */
  templates?: 'too' | 'only'
  /** Profiles in which the rule is off, because it would be noise there. */
  offIn?: readonly Profile[]
  needs: readonly N[]
  /** Optional input that improves the result; the rule also runs without it. */
  wants?: readonly W[]
  settings?: S
  /**
   * Whether the problem persists until a user acts, and so is shown without a confirmation delay. Only needed where
   * `confirmation.ts` cannot infer this from the inputs, or infers it wrongly.
   */
  lasting?: boolean
  /** How many seconds the problem has to last before it is reported, so that a short disturbance causes no alarm. */
  confirmSec?: number
  /**
   * Set for current states that PVE itself reports, such as a missing node or lost quorum. The problem begins with the
   * first reading that shows it, unless `confirmSec` is set, and ends with the first that does not.
   */
  atOnce?: true
  /**
   * Waits for a second reading to confirm the problem. With infrequent readings, a delay alone would confirm it from
   * the same data.
   */
  secondReading?: true
  /**
   * The problem is an event at the time `began`, which a user can mark as seen; a later event opens it again.
   * `until-seen`: it also stays open after the rule has stopped reporting it, unless it is repaired.
   */
  pastEvent?: 'expires' | 'until-seen'
  /** The reason why no simulated scenario can show this problem. If it is not set, a test requires such a scenario. */
  onlyInTests?: string
  /** The settings whose change can cause the problem. "Changed before" lists only these, and offers to put them back. */
  causedBy: readonly SettingGroup[]
  /** The guide that explains how to fix the problem by hand (`guides:<name>`). */
  fix: string
  /** The gentlest first; or the reason why only a person can repair it. `repairs.ts` has the values that they get. */
  repairs: readonly [RepairBuilder, ...RepairBuilder[]] | { manual: string }
  /** Further runbooks with which users repair the problem. Their plans do not warn about it. */
  alsoRepairedBy?: readonly RunbookId[]
  /** By default a notice is advice, and anything else a risk. */
  impact?: Impact
  /**
   * An outage begins or joins an incident by itself. `begins`: so does this problem whatever its impact, because
   * something has stopped answering. `explains`: it says why the boot at `params.bootedAt` happened.
   */
  incident?: 'begins' | 'explains'
  /** It compares several readings, although none of its inputs says so. */
  needsSeveralReadings?: true
  /** The problem stands for an intended interruption. It is shown instead of what it explains, and is no alarm. */
  intended?: 'shutdown' | 'restart'
  /**
   * What a user who sees its subject may not see. `guest-names`: its `names` and `movable`. `cause`: its explanation,
   * which Steward's token may have found in any guest or journal.
   */
  reveals?: 'guest-names' | 'cause'
  notification?: RuleNotification
  /** The ID under which an earlier release has stored the problem, so that it stays ignored. */
  formerId?(params: MessageParams): string
  /** For a rule that cannot see its problem in every state of the subject. `absence.ts` has the defaults. */
  whenAbsent?(about: {
    subject: ProblemSubject
    params?: MessageParams | undefined
    inputs: RuleInputs
    guest?: GuestWithoutMetrics
  }): Absence
  learnMore?: `https://${string}`
  check(facts: Pick<RuleInput, N> & Pick<RuleInputs, W>, context: RuleContext<S>): readonly RuleMatch[]
}

/** A rule with its input types erased. Only the runner may call `check`, because it honors `needs` and `settings`. */
export type AnyRule = Omit<Rule, 'check' | 'settings' | 'needs' | 'wants'> & {
  needs: readonly InputName[]
  wants?: readonly InputName[]
  settings?: ThresholdDefinitions
  check(facts: never, context: never): readonly RuleMatch[]
}

/**
 * Defines a rule. The types prevent it from reading an input that is not in `needs`, or a setting that does not exist.
 */
export const defineRule = <
  const N extends InputName,
  const S extends ThresholdDefinitions = Record<never, never>,
  const W extends InputName = never,
>(
  rule: Rule<N, S, W>,
): Rule<N, S, W> => rule
