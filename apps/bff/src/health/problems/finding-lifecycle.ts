import type { FindingEvidence, FindingRow } from '@steward/contracts'
import {
  type Absence,
  type AnyRule,
  confirmSecOf,
  isPersistentProblem,
  type DetectedProblem,
  type RuleOutcome,
  rules,
  subjectKey,
  defaultConfirmSec,
  findRule,
} from '@steward/diagnostics'
import { maskGuestSecrets } from '@steward/pve-format'
import { withoutProblemsCausedByRuns } from './expected-problems.ts'
import { repairFieldsOf } from './finding-repairs.ts'

/** A finding that has been absent this long is resolved. Recurrences are counted in `flaps`. */
const resolveAfterSec = 30
/** A problem that returns within this time is the same finding. */
export const flapWindowSec = 30 * 60
export const resolvedRetentionSec = 24 * 3600
/**
 * How long a resolved finding stays ignored, so that a machine that is on for a few days a month is not reported each
 * time.
 */
const ignoredKeptSec = 365 * 24 * 3600
const waitSecOf = (rule: AnyRule | undefined) => (rule ? confirmSecOf(rule) : defaultConfirmSec)
const lastingRules = new Set(rules.filter(isPersistentProblem).map(({ id }) => id))

/**
 * Whether a persistent problem is too new to notify. It is shown at once, but may be one step of an ongoing change,
 * such as a clone whose disk is enlarged next. If it goes away in this time, it leaves no trace.
 */
const isProvisional = ({ rule, since }: Pick<FindingRow, 'rule' | 'since'>, now: number): boolean =>
  lastingRules.has(rule) && now - since < defaultConfirmSec

/** On a heavily loaded node, calls have timed out for up to 45 s. A notification is due within 90 s of its problem. */
const passesWithinSec = 75

/** Whether a problem is shown, but too new to be notified or to begin an incident. */
export const isAwaitingConfirmation = (row: Pick<FindingRow, 'rule' | 'since' | 'mayPass'>, now: number): boolean =>
  isProvisional(row, now) || (row.mayPass === true && now - row.since < passesWithinSec)

type Lives = ReadonlyMap<string, FindingRow>
/** Findings that were not found this time, and since when (Unix seconds). */
export type FindingAbsences = ReadonlyMap<string, number>
export type FindingsState = { rows: Lives; absences: FindingAbsences }

export type FindingsUpdate = {
  now: number
  outcomes: readonly RuleOutcome[]
  /** Maps each folded finding's id to the id of its cause. */
  under: ReadonlyMap<string, string>
  ruleOf: (id: string) => AnyRule | undefined
  /** Why an open finding is no longer reported; by default it is gone. */
  absenceOf?: (row: FindingRow) => Absence
  /** Whether a run is shutting everything down, or starting it again. */
  isShutDown?: boolean
  /** Whether a user has just read the same in a plan or result. */
  isShown?: (finding: DetectedProblem) => boolean
  /** When to notify a new finding; null: at once. */
  tellFrom?: (finding: DetectedProblem) => number | null
}

/**
 * Updates the findings with the next reading, without side effects. A new finding is pending until its rule's time has
 * passed, one that could not be checked stays as it was, and one that is gone is resolved after a while.
 */
export function advanceFindings(before: FindingsState, step: FindingsUpdate): FindingsState {
  const all = step.outcomes.flatMap((outcome) => (outcome.state === 'found' ? outcome.findings : []))
  const found = new Map(
    withoutProblemsCausedByRuns(all, before.rows, step.isShutDown ?? false).map(
      (finding) => [finding.id, finding] as const,
    ),
  )
  const rows = new Map<string, FindingRow>()
  const absences = new Map<string, number>()
  const continued = new Set<string>()
  // A cause is shown and notified in place of its consequences, so it must rank as high.
  const outageCauses = new Set(
    [...found.values()].flatMap(({ id, impact }) => (impact === 'outage' ? (step.under.get(id) ?? []) : [])),
  )
  for (const finding of found.values()) {
    const ranked = outageCauses.has(finding.id) ? { ...finding, impact: 'outage' as const } : finding
    const held = before.rows.get(finding.id) ?? ignoredPredecessor(finding, before.rows)
    if (held) continued.add(held.id)
    rows.set(finding.id, seen(ranked, held, step))
  }
  // An unconfirmed cause may be gone in a moment, and the findings that it explains would be back.
  const causes = [...found.values()].filter(({ id }) => rows.get(id)?.state === 'open')
  const explained = new Set(causes.flatMap(({ explains }) => explains.map(subjectKey)))
  for (const row of before.rows.values()) {
    if (continued.has(row.id)) continue
    // A cause such as "node is off" ends the finding for certain: no high load returns in a moment.
    const isOver = explained.has(subjectKey(row.subject))
    const next = notSeen(row, { absentSince: before.absences.get(row.id), isOver }, step)
    if (!next) continue
    rows.set(row.id, next.row)
    if (next.absentSince !== null) absences.set(row.id, next.absentSince)
  }
  return { rows, absences }
}

/** The ignored problem that an earlier release has stored for the same evidence. */
function ignoredPredecessor(
  { rule, params, evidence }: DetectedProblem,
  rows: FindingsState['rows'],
): FindingRow | undefined {
  const former = rows.get(findRule(rule)?.formerId?.(params) ?? '')
  const isIgnored = former && (former.onPurpose ?? former.snooze) !== null
  return isIgnored && former.evidence[0]?.what === evidence[0]?.what ? former : undefined
}

/** The next moment at which time alone confirms a finding or ends it (Unix seconds); Infinity when there is none. */
export function nextFindingTransitionAt(
  { rows, absences }: FindingsState,
  now: number,
  ruleOf: FindingsUpdate['ruleOf'],
): number {
  let next = Infinity
  const consider = (at: number) => {
    if (at > now) next = Math.min(next, at)
  }
  for (const { rule, state, since, firstSeenAt } of rows.values()) {
    if (state === 'pending' && !ruleOf(rule)?.secondReading) consider((since ?? firstSeenAt) + waitSecOf(ruleOf(rule)))
    if (state === 'open' && lastingRules.has(rule)) consider((since ?? firstSeenAt) + defaultConfirmSec)
  }
  for (const since of absences.values()) consider(since + resolveAfterSec)
  return next
}

const weight = { critical: 2, warning: 1, notice: 0 } as const

function seen(finding: DetectedProblem, held: FindingRow | undefined, step: FindingsUpdate): FindingRow {
  const { now, under, ruleOf } = step
  const rule = ruleOf(finding.rule)
  const again = held?.state === 'resolved'
  const recently = again && now - (held.resolvedAt ?? 0) < flapWindowSec
  // Such a problem waits to be seen, so a second event finds the first one still open.
  const isAnotherEvent = rule?.pastEvent === 'until-seen' && held?.state === 'open' && (finding.began ?? 0) > held.since
  const fresh = !held || (again && !recently) || isAnotherEvent
  // An outage is dated from its beginning, as on boards. Other rules count their confirmation time from `since`.
  const begunAt = rule?.atOnce && rule.impact === 'outage' ? Math.min(now, finding.began ?? now) : now
  const firstSeenAt = fresh ? begunAt : held.firstSeenAt
  // A finding that returns is confirmed again; only its history is kept.
  const since = fresh || again ? begunAt : (held.since ?? held.firstSeenAt)
  const confirmed = fresh || again ? null : held.confirmedAt
  const stands = rule?.secondReading
    ? held !== undefined && !again && newest(finding.evidence) > newest(held.evidence)
    : now - since >= waitSecOf(rule)
  const confirmedAt = confirmed ?? ((stands || finding.isConfirmed) && !finding.unsure ? now : null)
  // A finding counts as new again if it got worse, returned, or failed on a new attempt.
  const isNews =
    fresh ||
    again ||
    weight[finding.severity] > weight[held.severity] ||
    (held.tellFrom !== undefined && finding.began !== undefined)
  const tellFrom = isNews ? (step.tellFrom?.(finding) ?? undefined) : held.tellFrom
  const isAsShown = !isNews && (finding.began ?? 0) <= (held.shownAt ?? 0)
  const shownAt = (isAsShown ? held.shownAt : undefined) ?? (step.isShown?.(finding) ? now : undefined)
  const row: FindingRow = {
    id: finding.id,
    rule: finding.rule,
    area: rule?.area ?? 'steward',
    severity: finding.severity,
    impact: finding.impact,
    subject: finding.subject,
    params: sameJson(held?.params, finding.params) && held ? held.params : { ...finding.params },
    evidence: keepEvidence(again ? undefined : held?.evidence, finding.evidence),
    fix: rule?.fix ?? '',
    ...repairFieldsOf(finding, rule),
    state: confirmedAt === null ? 'pending' : 'open',
    under: under.get(finding.id) ?? null,
    firstSeenAt,
    since,
    confirmedAt,
    severityChangedAt:
      held && !fresh && held.severity !== finding.severity ? now : fresh ? null : held.severityChangedAt,
    resolvedAt: null,
    unseenSince: null,
    snooze: held?.snooze && held.snooze.until > now ? held.snooze : null,
    onPurpose: held?.onPurpose ?? null,
    flaps: fresh ? 0 : held.flaps + (since !== firstSeenAt && confirmed === null && confirmedAt !== null ? 1 : 0),
    ...(rule?.pastEvent && { eventAt: finding.began ?? since }),
    ...(shownAt === undefined ? {} : { shownAt }),
    ...(finding.mayPass && { mayPass: true }),
    ...(tellFrom === undefined ? {} : { tellFrom }),
  }
  if (held && sameJson(held, row)) return held
  const masked = maskGuestSecrets(row)
  return held && masked !== row && sameJson(held, masked) ? held : masked
}

function notSeen(
  row: FindingRow,
  { absentSince, isOver }: { absentSince: number | undefined; isOver: boolean },
  { now, outcomes, ruleOf, absenceOf }: FindingsUpdate,
): { row: FindingRow; absentSince: number | null } | null {
  if (row.state === 'resolved') {
    const isMarked = row.seen !== undefined || row.onPurpose !== null || (row.snooze !== null && row.snooze.until > now)
    const kept = isMarked ? ignoredKeptSec : resolvedRetentionSec
    return now - (row.resolvedAt ?? 0) > kept ? null : { row, absentSince: null }
  }
  const outcome = outcomes.find((item) => item.rule === row.rule)
  // Without the rule there are no findings.
  if (!outcome || outcome.state === 'off') return null
  const reason = absenceOf?.(row) ?? 'gone'
  const isRepaired = reason === 'repaired'
  if (ruleOf(row.rule)?.pastEvent === 'until-seen')
    // After a restart, the event may be read again without its repair.
    return { row: isRepaired ? { ...over(row, now), seen: { at: now, by: 'Steward' } } : row, absentSince: null }
  const absence = row.state === 'open' && !isRepaired ? reason : 'gone'
  if (wasSubjectUnchecked(outcome, row) || (absence === 'unchecked' && !isOver))
    return { row: row.unseenSince === null ? { ...row, unseenSince: now } : row, absentSince: null }
  const since = absentSince ?? now
  const wasBrief = isProvisional(row, since) && row.onPurpose === null && row.snooze === null
  if (now - since < resolveAfterSec && !isOver && !isRepaired && !wasBrief && !ruleOf(row.rule)?.atOnce)
    return { row, absentSince: since }
  // A finding that was never confirmed leaves no trace.
  if (row.state === 'pending' || wasBrief)
    return row.since !== row.firstSeenAt ? { row: over(row, since), absentSince: null } : null
  const wasSeenToEnd = absence === 'gone' && (!isOver || ruleOf(row.rule)?.atOnce === true)
  return { row: { ...over(row, since), unseenSince: wasSeenToEnd ? null : since }, absentSince: null }
}

/** A finding ended when it was first missing, not when that was confirmed. */
const over = (row: FindingRow, resolvedAt: number): FindingRow => ({
  ...row,
  state: 'resolved',
  resolvedAt,
  under: null,
  unseenSince: null,
})

/** Whether the rule was unable to check a finding's subject. Such a finding does not count as resolved. */
export function wasSubjectUnchecked(outcome: RuleOutcome, row: Pick<FindingRow, 'subject'>): boolean {
  if (outcome.state === 'not-checked' || outcome.state === 'crashed') return true
  if (outcome.state !== 'ok' && outcome.state !== 'found') return false
  const [first] = row.subject.id.split('/')
  return outcome.unseen.some((unseen) => unseen.key === first || unseen.key === row.subject.id)
}

const newest = (evidence: readonly FindingEvidence[]) => Math.max(0, ...evidence.map(({ readAt }) => readAt ?? 0))

/** Unchanged values keep the time of their first reading, so that a repeated reading does not change the row. */
function keepEvidence(
  held: readonly FindingEvidence[] | undefined,
  next: readonly FindingEvidence[],
): FindingEvidence[] {
  const plain = (list: readonly FindingEvidence[]) => list.map(({ what, value, call }) => [what, value, call])
  return held && sameJson(plain(held), plain(next)) ? [...held] : next.map((item) => ({ ...item }))
}

const sameJson = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b)

/** The VMID of the guest that a finding is about. */
export const vmidOfFinding = ({ subject: { kind, id } }: Pick<FindingRow, 'subject'>): string | null =>
  kind === 'guest' ? (id.split('/')[0] ?? null) : null
