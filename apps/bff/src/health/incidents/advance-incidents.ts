import { problemRankOf, type FindingRow, type Incident, type IncidentProblem } from '@steward/contracts'
import { expectedAbsenceSec, hasIncidentEnded, isAwaited, nodeVerdict } from '@steward/verdicts'
import { flapWindowSec } from '../problems/finding-lifecycle.ts'
import { advanceGuests } from './affected-guests.ts'
import { assignProblem } from './assign-problems.ts'
import type { IncidentFacts } from './facts.ts'
import { explainedBootOf, idsOf, isDisruption, objectOf } from './problem-roles.ts'

/** How long everything has to work before an incident ends. */
export const calmSec = 60
const retentionSec = 31 * 86_400
const maxEnded = 200

const weight = { critical: 2, warning: 1, notice: 0 } as const

/** Something that keeps failing has to work for longer, and sends no more messages meanwhile. */
export const isFlapping = ({ recurrences, severity }: Incident): boolean =>
  recurrences >= (severity === 'critical' ? 5 : 2)

export const belongsToIncidents = (row: FindingRow): boolean =>
  row.state === 'open' && (isDisruption(row) || explainedBootOf(row) !== null)

function advanceProblem(problem: IncidentProblem, { findings, isReadable, now }: IncidentFacts): IncidentProblem {
  if (problem.endedAt !== null) return problem
  const row = findings.get(problem.id)
  // An unreadable cluster has no row once it answers. Other rows go when their rule is turned off.
  if (!row && problem.rule.startsWith('blind-')) return isReadable ? { ...problem, endedAt: now } : problem
  if (!row || row.onPurpose !== null) return { ...problem, endedAt: now, isUnseen: true }
  if (row.state === 'resolved')
    return { ...problem, endedAt: row.resolvedAt ?? now, ...(row.unseenSince !== null && { isUnseen: true }) }
  if (row.since !== problem.since || !isDisruption(row)) return { ...problem, endedAt: now }
  const { severity, impact, params } = row
  if (params === problem.params || weight[severity] < weight[problem.severity]) return problem
  return { ...problem, severity, ...(impact && { impact }), params }
}

function doesCauseLast({ problems, failures, guests }: Incident, { findings, nodes }: IncidentFacts): boolean {
  const causes = problems.filter(({ role }) => role === 'cause')
  // A problem that has returned is only pending at first.
  const hasReturned = ({ id }: IncidentProblem) => findings.get(id)?.state === 'pending'
  if (causes.some((problem) => problem.endedAt === null || hasReturned(problem))) return true
  if (isAbandoned(causes, findings)) return false
  const objects = new Set(causes.map(objectOf))
  const isMissing = (name: string) => {
    const node = nodes.get(name)
    const { state, reason } = node ? nodeVerdict(node) : { state: 'down', reason: 'removed' }
    return reason === 'starting' || (state === 'down' && reason !== 'removed')
  }
  return (
    idsOf('node', failures).some(isMissing) ||
    guests.some((guest) => isAwaited(guest) && objects.has(`guest/${guest.vmid}`))
  )
}

/** Whether the user has ignored the incident's causes, or turned off their rules. */
const isAbandoned = (causes: readonly IncidentProblem[], findings: IncidentFacts['findings']): boolean =>
  causes.length > 0 && causes.every(({ id, isUnseen }) => isUnseen && findings.get(id)?.onPurpose !== null)

/** Whether what had failed was seen to work again. */
function hasRecovered({ problems, failures, guests }: Incident, { nodes }: IncidentFacts): boolean {
  const causes = problems.filter(({ role }) => role === 'cause')
  const failedNodes = idsOf('node', failures).map((name) => nodes.get(name))
  if (failedNodes.some((node) => !node || nodeVerdict(node).isMember === false)) return false
  // A node that was installed again has not come back with its guests.
  if (guests.length > 0 && guests.every(({ state }) => state === 'removed')) return false
  return causes.every((problem) => {
    const object = objectOf(problem)
    const guest = guests.find(({ vmid }) => `guest/${vmid}` === object)
    if (guest && guest.state !== 'back') return guest.state === 'kept-running'
    // A problem also closes unseen when the next one replaces it, as when a VM that hangs is stopped and started.
    const isReplaced =
      object === 'cluster' || problem.subject.kind === 'node' || (guest?.until ?? 0) > (problem.endedAt ?? 0)
    return !problem.isUnseen || isReplaced
  })
}

function advanceState(incident: Incident, facts: IncidentFacts): Incident {
  const { now, isReadable, findings } = facts
  const { problems, guests, startedAt } = incident
  if (!isReadable || facts.isShutDown) return incident
  if (incident.state === 'active' && doesCauseLast(incident, facts))
    return incident.causeEndedAt === null ? incident : { ...incident, causeEndedAt: null }
  const causes = problems.filter(({ role }) => role !== 'effect')
  const causeEndedAt = incident.causeEndedAt ?? Math.max(startedAt, ...causes.map(({ endedAt }) => endedAt ?? now))
  if (
    isAbandoned(
      problems.filter(({ role }) => role === 'cause'),
      findings,
    )
  )
    return { ...incident, state: 'closed', causeEndedAt, endedAt: now, updatedAt: now }
  const dated = causeEndedAt === incident.causeEndedAt ? incident : { ...incident, causeEndedAt }
  const awaited = guests.filter(isAwaited)
  const open = problems.filter(({ endedAt }) => endedAt === null)
  const endedAt = [...problems.map((problem) => problem.endedAt), ...guests.map(({ until }) => until)].reduce<number>(
    (last, at) => Math.max(last, at ?? 0),
    causeEndedAt,
  )
  const isCalm = now - endedAt >= (isFlapping(incident) ? flapWindowSec : calmSec)
  if (awaited.length + open.length === 0) {
    if (!isCalm) return dated
    return { ...dated, state: hasRecovered(incident, facts) ? 'resolved' : 'closed', endedAt, updatedAt: now }
  }
  // A guest without a problem of its own is probably about to be started by its node or by HA.
  const withProblems = new Set(open.map(objectOf))
  const isSettled =
    awaited.every(({ vmid }) => withProblems.has(`guest/${vmid}`)) || now - causeEndedAt >= expectedAbsenceSec
  return incident.state === 'active' && isCalm && isSettled
    ? { ...dated, state: 'partly-resolved', updatedAt: now }
    : dated
}

function advanceContents(incident: Incident, facts: IncidentFacts): Incident {
  const problems = incident.problems.map((problem) => advanceProblem(problem, facts))
  const guests = advanceGuests({ ...incident, problems }, facts)
  const isSame = (problem: IncidentProblem, index: number) => problem === incident.problems[index]
  if (guests === incident.guests && problems.every(isSame)) return incident
  const severity = problems.reduce(
    (worst, problem) => (weight[problem.severity] > weight[worst] ? problem.severity : worst),
    incident.severity,
  )
  const hasEnded = problems.some(({ endedAt }, index) => endedAt !== incident.problems[index]?.endedAt)
  const isNews = hasEnded || guests !== incident.guests || severity !== incident.severity
  return { ...incident, problems, guests, severity, updatedAt: isNews ? facts.now : incident.updatedAt }
}

/**
 * Brings the incidents up to date, without side effects. `rows`: the problems for which `belongsToIncidents` holds.
 * An incident that has not changed keeps its identity.
 */
export function advanceIncidents(
  before: readonly Incident[],
  rows: readonly FindingRow[],
  facts: IncidentFacts,
): readonly Incident[] {
  const whileOpen = (step: typeof advanceState) => (incident: Incident) =>
    hasIncidentEnded(incident) ? incident : step(incident, facts)
  let all: readonly Incident[] = before.map(whileOpen(advanceContents))
  // Causes come first, so that their effects find the incident with its guests.
  const depthOf = ({ under, subject }: FindingRow) => Number(under !== null) * 2 + Number(subject.kind === 'guest')
  // Equal ones in the order of notifications, so that the first and the last message name the same.
  const inOrder = rows.toSorted(
    (a, b) =>
      depthOf(a) - depthOf(b) || problemRankOf(a) - problemRankOf(b) || a.since - b.since || (a.id < b.id ? -1 : 1),
  )
  for (const row of inOrder) {
    const [last, next] = [all, assignProblem(all, row, facts)]
    if (next !== last)
      all = next.map((incident, index) => (incident === last[index] ? incident : whileOpen(advanceContents)(incident)))
  }
  all = all.map(whileOpen(advanceState))
  const kept = new Set(
    all
      .filter((incident) => hasIncidentEnded(incident) && facts.now - incident.updatedAt < retentionSec)
      .slice(-maxEnded),
  )
  return all.filter((incident) => !hasIncidentEnded(incident) || kept.has(incident))
}

/** Ends an incident whose remaining faults the user accepts. Its problems stay open, but begin no other incident. */
export const markedAsSeen = (incident: Incident, seen: NonNullable<Incident['seen']>): Incident => ({
  ...incident,
  state: 'closed',
  seen,
  endedAt: seen.at,
  updatedAt: seen.at,
})
