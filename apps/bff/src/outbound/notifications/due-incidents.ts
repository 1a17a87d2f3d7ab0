import { findRule } from '@steward/diagnostics'
import { isUrgentProblem, problemRankOf, type FindingRow, type IncidentProblem } from '@steward/contracts'
import { causeOfIncident, hasIncidentEnded, isAwaited } from '@steward/verdicts'
import type { NotifiedIncident, NotifiedProblem } from '../../data/store/tables/notifications.ts'
import { togetherSec } from '../../health/incidents/assign-problems.ts'
import { isOccurrence, isSameService, objectOf } from '../../health/incidents/problem-roles.ts'
import { deliveryStatusResolver, isInQuietHours, isSilenced, type DueQuery } from './due-notifications.ts'
import type { IncidentPart } from './incident-parts.ts'

/** `summary`: the incident was over before the target could be told that it began. */
export type IncidentEvent = 'began' | 'changed' | 'ended' | 'summary'

/** `event` is null if the target needs no message, and only what it knows has to be saved. */
export type DueIncident = {
  part: IncidentPart
  event: IncidentEvent | null
  /** The worst problem that is open now, if the target gets it. */
  lead: FindingRow | undefined
  /** The target's last message had the same title as `lead` has now. */
  isLeadKnown: boolean
  /** When the target was last told of the incident (Unix seconds). */
  notifiedAt: number
  notified: NotifiedProblem
}

export type IncidentQuery = DueQuery & {
  /** Since when the target has existed and been enabled. It gets no summary of an earlier incident. */
  targetSince: number
}

/** The beginning, one update and the end. Only a further failure, a rise in severity or a reminder adds to these. */
const maxMessages = 3
/** An update waits until nothing has changed for this long, because the end may be near. */
const steadySec = 45
/** An incident without a guest that was down is only worth a summary if it has lasted this long. */
const notableSec = 120

const weight = { critical: 0, warning: 1, notice: 2 } as const

export const notifiedIdOf = ({ id }: { id: string }): string => `incident:${id}`

type Judged = { event: IncidentEvent | null; isExtra?: boolean } | null

/** What a target must be told about its part of an incident; null if it knows all that it should. */
export function findDueIncident(part: IncidentPart, query: IncidentQuery): DueIncident | null {
  const before = query.notified.get(notifiedIdOf(part))
  const lead = leadOf(part, query)
  const judged = part.state === 'active' ? judgeActive(part, lead, before, query) : judgeOver(part, before, query)
  const cause = causeOfIncident(part.whole)
  if (!judged || !cause) return null
  const { event, isExtra = false } = judged
  const { rule, params } = lead ?? cause
  const isNew = event === 'began' || !before?.incident
  const severity = lead?.severity ?? part.severity
  const incident: NotifiedIncident = {
    stage: hasIncidentEnded(part) ? 'ended' : part.state === 'active' ? 'active' : 'partly-resolved',
    messages: isNew ? 1 : (before?.incident?.messages ?? 0) + (isExtra || event === null ? 0 : 1),
    failures: part.failures.length,
    cause: part.cause,
    lead: lead?.id ?? null,
  }
  const worst = before && !isNew && weight[before.severity] < weight[severity] ? before.severity : severity
  return {
    part,
    event,
    lead,
    isLeadKnown: !isNew && before?.incident?.lead === lead?.id && before?.params['context'] === params['context'],
    notifiedAt: before?.at ?? Infinity,
    notified: { id: notifiedIdOf(part), rule, params, severity: worst, at: query.now, incident },
  }
}

/** The rows of an incident's problems that are still the same occurrence. */
const rowsOf = (problems: readonly IncidentProblem[], { rows }: DueQuery): FindingRow[] =>
  problems.flatMap((problem) => {
    const row = rows.get(problem.id)
    return row && isOccurrence(problem, row) ? row : []
  })

/** Whether a target that knew nothing would be sent this problem now. */
const sendableIn = (query: DueQuery): ((row: FindingRow) => boolean) => {
  const statusOf = deliveryStatusResolver({ ...query, concerns: () => true, notified: new Map(), incidents: [] })
  return (row) => row.state === 'open' && statusOf({ ...row, under: null }).delivery === 'due'
}

function leadOf({ problems }: IncidentPart, query: DueQuery): FindingRow | undefined {
  const open = rowsOf(
    problems.filter(({ endedAt }) => endedAt === null),
    query,
  )
  const ids = new Set(open.map(({ id }) => id))
  return open
    .filter(({ under }) => under === null || !ids.has(under))
    .filter(sendableIn(query))
    .toSorted((a, b) => problemRankOf(a) - problemRankOf(b) || a.since - b.since || (a.id < b.id ? -1 : 1))[0]
}

function judgeActive(
  part: IncidentPart,
  lead: FindingRow | undefined,
  before: NotifiedProblem | undefined,
  query: DueQuery,
): Judged {
  const { now, choices, notified } = query
  if (!before?.incident || before.incident.stage === 'ended') {
    if (!lead) {
      // The target may only get the guests, and a reboot may be known before anything else.
      const isDown = part.guests.some(isAwaited) && rowsOf(part.whole.problems, query).some(sendableIn(query))
      return isDown ? { event: 'began' } : null
    }
    // The problem was sent before it became an outage, or by a release without incidents.
    const sent = notified.get(lead.id)
    const isKnown = sent && sent.at >= lead.since && weight[sent.severity] <= weight[lead.severity]
    return { event: isKnown ? null : 'began' }
  }
  if (!lead) return null
  const { failures, messages, cause } = before.incident
  const isGathering = lead.subject.kind === 'guest' && now - part.startedAt < togetherSec
  const isWorse = weight[lead.severity] < weight[before.severity] || (part.failures.length > failures && !isGathering)
  const isReminder =
    choices.repeatHours !== null && lead.severity === 'critical' && now - before.at >= choices.repeatHours * 3600
  const { againOn, againOnReturn } = findRule(lead.rule)?.notification ?? {}
  const isAnother = againOn !== undefined && lead.params[againOn] !== before.params[againOn]
  const hasReturned = againOnReturn && before.rule !== lead.rule && lead.since > before.at
  if (isWorse || isReminder || isAnother || hasReturned) return { event: 'changed', isExtra: true }
  // HA resets the node before an ordinary update would be sent.
  const isResetDue =
    lead.params['context'] === 'ha' && before.params['context'] !== 'ha' && objectOf(lead) === 'cluster'
  if (isResetDue && messages < maxMessages - 1) return { event: 'changed' }
  const wasSent = (problem: Pick<FindingRow, 'params'> | undefined) =>
    before.params['context'] === 'stopped' && isSameService(before, problem)
  const hasNews =
    (part.cause !== cause && !wasSent(causeOfIncident(part.whole))) ||
    (lead.id !== before.incident.lead && !wasSent(lead)) ||
    part.guests.some(({ isMovedByHa, until }) => isMovedByHa && (until ?? 0) > before.at)
  const isSteady = now - part.updatedAt >= steadySec && !lead.mayPass && part.causeEndedAt === null
  return hasNews && isSteady && messages < maxMessages - 1 ? { event: 'changed' } : null
}

function judgeOver(part: IncidentPart, before: NotifiedProblem | undefined, query: IncidentQuery): Judged {
  const { choices, now } = query
  const isUrgent =
    part.whole.problems.some(isUrgentProblem) || part.guests.some(({ state }) => state !== 'kept-running')
  const isWanted = !rowsOf(part.whole.problems.slice(0, 1), query).some((row) => isSilenced(row, now))
  const mayBeSent = (isUrgent || !isInQuietHours(choices.quiet, now)) && isStillOver(part, query)
  if (!before?.incident)
    return isWanted && isUrgent && mayBeSent && deservesSummary(part, query) ? { event: 'summary' } : null
  const { stage, messages, cause } = before.incident
  const hasMoved = stage === 'active' || (stage === 'partly-resolved' && hasIncidentEnded(part))
  if (!hasMoved && (part.cause === cause || !part.isWhole)) return null
  if (!isWanted || (stage !== 'active' && messages >= maxMessages)) return { event: null }
  return mayBeSent ? { event: hasMoved ? 'ended' : 'summary' } : null
}

function deservesSummary(part: IncidentPart, query: IncidentQuery): boolean {
  const { severity, updatedAt, startedAt, endedAt, guests, whole } = part
  const { choices, targetSince, now } = query
  const isHeldBack =
    rowsOf(whole.problems, query).some(({ tellFrom = 0, shownAt }) => tellFrom > now || shownAt !== undefined) &&
    severity !== 'critical'
  const isNotable =
    (endedAt ?? now) - startedAt >= notableSec ||
    guests.some(({ state }) => state === 'back' || state === 'down') ||
    whole.problems.some(({ role }) => role === 'event')
  return updatedAt > targetSince && weight[severity] <= weight[choices.severity] && isNotable && !isHeldBack
}

/** A message may have been held for a while, and must not announce the end of something that has just failed again. */
function isStillOver({ id, problems, failures }: IncidentPart, { rows, incidents, isReadable }: DueQuery): boolean {
  const hasReturned = (problem: IncidentProblem) => {
    const row = rows.get(problem.id)
    return (
      problem.role === 'cause' &&
      row !== undefined &&
      row.state !== 'resolved' &&
      row.since > (problem.endedAt ?? Infinity)
    )
  }
  const hasSuccessor = incidents.some(
    (other) =>
      other.id !== id && other.state === 'active' && other.failures.some((object) => failures.includes(object)),
  )
  return isReadable && !hasSuccessor && !problems.some(hasReturned)
}
