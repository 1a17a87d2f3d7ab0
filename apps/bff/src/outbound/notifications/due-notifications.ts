import { isDeepStrictEqual } from 'node:util'
import {
  isUrgentProblem,
  problemRankOf,
  type FindingRow,
  type Incident,
  type ProblemDeliveryState,
  type QuietHours,
  type TargetSettings,
} from '@steward/contracts'
import { zonedTime } from '../../runtime/clock.ts'
import type { NotifiedProblem } from '../../data/store/tables/notifications.ts'
import { isAboutUps, findRule } from '@steward/diagnostics'
import { expectedAbsenceSec } from '@steward/verdicts'
import { memoizeByObject } from '@steward/verdicts/memoize'
import { isIntended } from '../../health/problems/expected-problems.ts'
import { flapWindowSec, isAwaitingConfirmation } from '../../health/problems/finding-lifecycle.ts'
import { isOccurrence } from '../../health/incidents/problem-roles.ts'
import type { ClusterProblems, ProblemFilter } from './problem-filter.ts'

export type DueNotifications = {
  problems: FindingRow[]
  resolved: NotifiedProblem[]
  /** Problems that were resolved without needing a message. */
  dropped: NotifiedProblem[]
  /** Problems that the target now knows from the messages about their incident. */
  included: FindingRow[]
}

const weight = { critical: 0, warning: 1, notice: 2 } as const
const endsSilently = (rule: string): boolean => findRule(rule)?.notification?.end === 'silent'
function isAnother({ rule, params }: FindingRow, before: NotifiedProblem): boolean {
  const key = findRule(rule)?.notification?.againOn
  return key !== undefined && params[key] !== before.params[key]
}
/** How long a problem must stay away to be notified as resolved. One that has flapped before must stay away longer. */
const calmSecOf = ({ flaps }: FindingRow) => (flaps === 0 ? 60 : flapWindowSec)
/** A critical problem that returns for this long is a new outage, even if the end of the last one was not sent yet. */
const newOutageSec = 120
/** Effects end a little later than their cause: a node joins the cluster some seconds after corosync has started. */
const aftermathSec = 30
/** Within this time after a restore, Steward has checked the problems of the restored data again. */
const firstChecksSec = 900

export type DueQuery = Pick<ClusterProblems, 'incidents' | 'isReadable' | 'isFading' | 'restoredAt'> & {
  /** Whether the target gets this problem at all. */
  concerns: ProblemFilter
  choices: Pick<TargetSettings, 'severity' | 'quiet' | 'repeatHours'>
  notified: ReadonlyMap<string, NotifiedProblem>
  rows: ReadonlyMap<string, FindingRow>
  now: number
}

/**
 * What a target must be told: the difference between the problems it was notified of and the current ones. There is no
 * queue, so after an outage, a burst of problems or quiet hours, one message describes the current state.
 */
export function findDueNotifications(question: DueQuery): DueNotifications {
  const { choices, notified, rows, now, isReadable, restoredAt = 0 } = question
  const incidentOf = incidentLookup(question)
  const statusOf = deliveryStatusResolver(question)
  const isQuiet = isInQuietHours(choices.quiet, now)
  const over = [...notified.values()].filter(({ id, incident }) => {
    const row = rows.get(id)
    if (incident) return false
    return !row || (row.state === 'resolved' && now - (row.resolvedAt ?? 0) >= calmSecOf(row))
  })
  const silenced = new Set(
    over.filter(({ id, rule, at }) => {
      const row = rows.get(id)
      // Rows go when their rule is turned off.
      if (!row || incidentOf(row)) return true
      // It has probably ended, and been announced, in the time that the restore has lost.
      if (at < restoredAt && (row.resolvedAt ?? 0) < restoredAt + firstChecksSec) return true
      return endsSilently(rule) || row.unseenSince !== null || isSilenced(row, now)
    }),
  )
  const open = [...rows.values()].filter(({ state }) => state === 'open')
  const isIncluded = (row: FindingRow) => {
    const sent = notified.get(`incident:${incidentOf(row)?.id}`)
    const before = notified.get(row.id)
    return sent && (!before || before.at < row.since || weight[row.severity] < weight[before.severity])
  }
  return {
    included: question.incidents.length === 0 ? [] : open.filter((row) => isIncluded(row) && question.concerns(row)),
    problems: open
      .filter((row) => !incidentOf(row) && statusOf(row).delivery === 'due')
      .toSorted((a, b) => problemRankOf(a) - problemRankOf(b) || a.since - b.since || (a.id < b.id ? -1 : 1)),
    resolved: over.filter(
      (problem) =>
        !silenced.has(problem) &&
        (isReadable || rows.get(problem.id)?.area === 'steward') &&
        (isUrgentProblem({ ...rows.get(problem.id), ...problem }) || !isQuiet),
    ),
    dropped: [...silenced],
  }
}

/** Finds the incident whose messages tell of a problem. */
function incidentLookup({ incidents }: DueQuery): (row: FindingRow) => Incident | undefined {
  const members = membersOf(incidents)
  return (row) => members.get(row.id)?.findLast(({ problem }) => isOccurrence(problem, row))?.incident
}
const membersOf = memoizeByObject((incidents: readonly Incident[]) =>
  Map.groupBy(
    incidents.flatMap((incident) => incident.problems.map((problem) => ({ problem, incident }))),
    ({ problem }) => problem.id,
  ),
)

export const isSilenced = ({ onPurpose, snooze }: FindingRow, now: number): boolean =>
  onPurpose !== null || (snooze !== null && snooze.until > now)

/** Whether a target was notified of an open problem, is notified now, or why not. */
export type DeliveryStatus = {
  delivery: ProblemDeliveryState
  /** When it was sent, or until when it waits (Unix seconds). */ at: number | null
}

export function deliveryStatusResolver({
  concerns,
  choices,
  notified,
  rows,
  now,
  incidents,
  isReadable,
  isFading,
}: DueQuery): (row: FindingRow) => DeliveryStatus {
  const isQuiet = isInQuietHours(choices.quiet, now)
  /** A problem is folded under its cause only if the target is also notified of the cause. */
  const isFolded = ({ under }: FindingRow) => {
    const cause = under === null ? undefined : rows.get(under)
    return under !== null && (!cause || concerns(cause))
  }
  const sent = [...notified.values()].flatMap(({ id, severity, at }) => {
    const row = rows.get(id)
    return row ? [{ row, severity, at }] : []
  })
  const sentByCause = Map.groupBy(sent, ({ row }) => row.under)
  const justEnded = sent.filter(({ row }) => row.unseenSince === null && now - (row.resolvedAt ?? 0) < aftermathSec)
  /** Two rules may find the same fault, one after the other. The second is no news if it asks for the same repair. */
  const sentAsEffect = ({ id, severity, repairs: [repair] = [] }: FindingRow) =>
    repair?.kind === 'plan'
      ? sentByCause
          .get(id)
          ?.find(
            (problem) =>
              weight[problem.severity] <= weight[severity] && isDeepStrictEqual(problem.row.repairs?.[0], repair),
          )
      : undefined
  /** Whether the problem was left out of the message about one that has just ended. */
  const mayBeAftermath = ({ since, severity }: FindingRow) =>
    justEnded.some((problem) => since <= problem.at && weight[problem.severity] <= weight[severity])
  const nodeOutages = incidents.filter(
    ({ state, failures }) => state === 'active' && failures.some((object) => object.startsWith('node/')),
  )
  /** The cluster's services take a while to settle after a node has failed or returned. */
  const maySettle = ({ since, severity, area, impact }: FindingRow) =>
    (area === 'ha' || area === 'quorum') &&
    severity !== 'critical' &&
    impact !== 'outage' &&
    now - since < expectedAbsenceSec &&
    nodeOutages.some(({ startedAt }) => since >= startedAt)
  /** A message may have been held for a while, and what it says has to be true when it is sent. */
  const isCurrent = ({ id, area, subject, unseenSince }: FindingRow) =>
    !isFading(id) && unseenSince === null && (isReadable || area === 'steward' || isAboutUps({ subject }))
  const isNews = (row: FindingRow, before: NotifiedProblem) =>
    weight[row.severity] < weight[before.severity] ||
    (row.severity === 'critical' && row.flaps > 0 && row.since > before.at && now - row.since >= newOutageSec) ||
    (row.eventAt !== undefined && row.flaps === 0 && row.since > before.at) ||
    isAnother(row, before) ||
    (choices.repeatHours !== null && row.severity === 'critical' && now - before.at >= choices.repeatHours * 3600)
  return (row) => {
    const before = notified.get(row.id)
    const { severity, area, tellFrom = 0 } = row
    if (before && !isNews(row, before)) return { delivery: 'sent', at: before.at }
    if (!concerns(row)) return { delivery: 'elsewhere', at: null }
    if (row.onPurpose !== null) return { delivery: 'ignored', at: null }
    if (row.snooze !== null && row.snooze.until > now) return { delivery: 'snoozed', at: row.snooze.until }
    if (weight[severity] > weight[choices.severity]) return { delivery: 'minor', at: null }
    if (isIntended(row) || row.shownAt !== undefined) return { delivery: 'expected', at: null }
    if (isFolded(row)) return { delivery: 'folded', at: null }
    const effect = before ? undefined : sentAsEffect(row)
    if (effect && !isNews(row, { ...row, at: effect.at })) return { delivery: 'sent', at: effect.at }
    if (row.state === 'pending' || isAwaitingConfirmation(row, now)) return { delivery: 'unconfirmed', at: null }
    // Problems of Steward itself are always reported at once.
    if (tellFrom > now && severity !== 'critical' && area !== 'steward')
      return { delivery: 'preexisting', at: tellFrom }
    if (!isCurrent(row)) return { delivery: 'unconfirmed', at: null }
    if (isQuiet && !isUrgentProblem(row)) return { delivery: 'quiet', at: choices.quiet && endOf(choices.quiet, now) }
    return { delivery: !before && (mayBeAftermath(row) || maySettle(row)) ? 'unconfirmed' : 'due', at: null }
  }
}

export const isInQuietHours = (quiet: QuietHours | null, now: number) => quiet !== null && isWithin(quiet, now)

function isWithin({ from, to, timeZone }: QuietHours, now: number): boolean {
  const time = clockIn(timeZone, now)
  return from <= to ? from <= time && time < to : from <= time || time < to
}

function endOf({ to, timeZone }: QuietHours, now: number): number {
  const left = (minutesOf(to) - minutesOf(clockIn(timeZone, now)) + 1440) % 1440
  return now - (now % 60) + left * 60
}

const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3))
const clockIn = (timeZone: string, now: number) =>
  zonedTime(now, timeZone).toPlainTime().toString({ smallestUnit: 'minute' })
