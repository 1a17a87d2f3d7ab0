export type FindingSeverity = 'critical' | 'warning' | 'notice'
/** The subjects of rules, in the order of the lists. */
export const findingAreas = [
  'quorum',
  'node',
  'guest',
  'power',
  'lock',
  'cloud-init',
  'storage',
  'backup',
  'ha',
  'replication',
  'certificate',
  'time',
  'repository',
  'version',
  'network',
  'access',
  'task',
  'steward',
] as const
export type FindingArea = (typeof findingAreas)[number]

export type FindingSubject = {
  kind: 'cluster' | 'guest' | 'node' | 'storage' | 'task' | 'job' | 'user' | 'steward'
  id: string
}
/**
 * One value that supports a problem: its name, PVE's value (untrusted input), the call, and the time (Unix seconds).
 */
export type FindingEvidence = { what: string; value: string; call: string; readAt: number | null }

/**
 * A problem with its history. The text comes from `rules:<rule>.*` with `params`, in the user's language, also for
 * stored ones. `pending`: seen, not yet confirmed. `resolved` ones are kept for a day.
 */
export type FindingRow = {
  /** `<rule>:<subject kind>/<subject id>`: the same problem always has the same id. */
  id: string
  rule: string
  area: string
  severity: FindingSeverity
  subject: FindingSubject
  params: Record<string, string | number>
  evidence: FindingEvidence[]
  /** A guide: `guides:<fix>.*`. */
  fix: string
  state: 'pending' | 'open' | 'resolved'
  /** The problem that causes this one, which is grouped below it. */
  under: string | null
  firstSeenAt: number
  /** Start of the present occurrence; equals `firstSeenAt` unless it was resolved in between. */
  since: number
  confirmedAt: number | null
  severityChangedAt: number | null
  resolvedAt: number | null
  /** Its input cannot be read at the moment, so this is the last known state. */
  unseenSince: number | null
  snooze: { until: number; reason: string; by: string } | null
  onPurpose: { at: number; reason: string; by: string } | null
  /** How often it appeared and disappeared recently. */
  flaps: number
  /** It existed when the cluster was added: notifications begin at this time (Unix seconds), unless it is critical. */
  tellFrom?: number
}

/** The progress of the rules, and what they could not check: without this, nothing may be called fine. */
export type DiagnosisStatus = {
  /** Everything that may cause a warning has been read since Steward started. */
  complete: boolean
  /** Missing input, and the number of rules that depend on each part. */
  unchecked: { part: string; reason: string; message: string; rules: number }[]
  /** The problems could not be saved in Steward's data directory; Steward keeps trying. */
  saveFailed: boolean
  /** Absent in data that a browser has kept from an earlier release. */
  meters?: MeterLimits
}

/** `root`, `memory` and `cpu` are those of a node. */
export type MeterKind =
  | 'storage'
  | 'zfsPool'
  | 'thinPool'
  | 'root'
  | 'memory'
  | 'cpu'
  | 'containerMemory'
  | 'containerDisk'
  | 'vmFileSystem'
/** The percentages from which the rules warn, and from which the problem is critical; null: never. */
export type MeterLimits = Partial<Record<MeterKind, { warn: number | null; critical: number | null }>>

export type RuleProfile = 'home' | 'production'
export type RuleSetting = { name: string; unit: string; value: number; standard: number; min: number; max: number }
/** One rule in the list of rules: its input, and whether it can run here. */
export type RuleRow = {
  id: string
  area: string
  severity: FindingSeverity
  state: 'ok' | 'found' | 'not-checked' | 'crashed' | 'off'
  /** Number of problems; for `not-checked` and `crashed`: the reason. */
  findings: number
  needs: string[]
  why: { part: string; reason: string; message: string } | null
  /** For how many nodes or guests an input is not known, by reason; `keys` lists the first of them. */
  unseen: { part: string; reason: string; message: string; count: number; keys: string[] }[]
  fix: string
  learnMore: string | null
  switchedByHand: boolean
  settings: RuleSetting[]
}

export type RuleSettings = {
  profile: RuleProfile
  switches: Record<string, boolean>
  thresholds: Record<string, number>
  /** Subjects to leave out: `tag:lab`, `name:test-*`, `guest/105`; with the prefix `<rule>=` for one rule only. */
  ignores: string[]
}

export type RulesReply = { checkedAt: number | null; settings: RuleSettings; rules: RuleRow[] }

type Values = Record<string, string | number>
/** The answer to "why is it stuck?" and "would a shutdown work?", as texts `stuck:*` with these parameters. */
export type StuckReply = {
  checkedAt: number
  verdict: string
  params: Values
  stations: {
    name: string
    state: 'fine' | 'held' | 'cause' | 'not-checked' | 'not-needed' | 'not-in-use'
    say: string
    params: Values
    evidence: string | null
    readAt: number | null
  }[]
  /** Missing input; if there is any, nothing counts as proven. */
  missing: string[]
  fix: string | null
  forecast: {
    will: 'works' | 'likely' | 'may-hang' | 'refused' | 'forced' | 'unknown'
    why: string
    waitsSec: number | null
    params: Values
  }
}
