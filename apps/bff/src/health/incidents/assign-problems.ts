import type { FindingRow, Incident, IncidentProblem } from '@steward/contracts'
import { hasIncidentEnded, isAwaited } from '@steward/verdicts'
import { flapWindowSec, isAwaitingConfirmation } from '../problems/finding-lifecycle.ts'
import type { IncidentFacts } from './facts.ts'
import {
  explainedBootOf,
  failuresOf,
  idsOf,
  isDisruption,
  isOccurrence,
  isRepairedMinorFault,
  objectOf,
} from './problem-roles.ts'

/** Guests that fail in the same way within this time share an incident, because they usually share a cause. */
export const togetherSec = 60
/** A node can take this long from its boot until the cluster sees it, or the other way round. */
const bootSlackSec = 120
const noticedWithinSec = 180

function toProblem(row: FindingRow, role: IncidentProblem['role']): IncidentProblem {
  const { id, rule, area, severity, impact, subject, params } = row
  const bootedAt = explainedBootOf(row)
  const times = bootedAt === null ? { since: row.since, endedAt: null } : { since: bootedAt, endedAt: bootedAt }
  return { id, rule, area, severity, ...(impact && { impact }), subject, params, role, ...times }
}

/** `failure`: the problem belongs to the incident, but nothing in it accounts for the problem's object. */
type Relation = 'effect' | 'cause' | 'failure'

const isClusterDisruption = (row: FindingRow): boolean =>
  row.state === 'open' && objectOf(row) === 'cluster' && isDisruption(row)

function relationOf(row: FindingRow, incident: Incident, facts: IncidentFacts): Relation | null {
  const { state, failures, guests, problems, startedAt } = incident
  const object = objectOf(row)
  const isDown = (other: string) => guests.some((guest) => `guest/${guest.vmid}` === other && isAwaited(guest))
  if (state !== 'active') return state === 'partly-resolved' && isDown(object) ? 'effect' : null
  // The incident only waits to see whether its own failure returns. Another one has its own cause and beginning.
  const isOver =
    incident.causeEndedAt !== null && !guests.some(isAwaited) && problems.every(({ endedAt }) => endedAt !== null)
  if (isOver && !problems.some(({ id }) => id === row.id)) return null
  if (row.impact === 'outage' && isRepairedMinorFault(incident)) return null
  const current = problems.filter(({ endedAt, role }) => endedAt === null || role === 'event')
  const isUnder = current.some(({ id }) => id === row.under)
  const explainsOne = current.some(({ id }) => facts.findings.get(id)?.under === row.id)
  const hasNodes = idsOf('node', failures).length > 0
  // Whatever has no UPS fails with the mains.
  const isPowerCut = failures.includes('ups') || failures.includes('ups/shutdown')
  if (isPowerCut && row.subject.kind !== 'guest' && row.subject.kind !== 'steward') return 'failure'
  if (object === 'cluster') return hasNodes || failures.includes(object) ? 'failure' : null
  if (row.subject.kind === 'node') {
    // A second node's failure and the loss of quorum are found in the same reading.
    const lacksQuorum =
      current.some((problem) => problem.endedAt === null && objectOf(problem) === 'cluster') ||
      (incident.causeEndedAt === null && hasNodes && [...facts.findings.values()].some(isClusterDisruption))
    return failures.includes(object) || isUnder || explainsOne || lacksQuorum ? 'failure' : null
  }
  if (explainsOne || failures.includes(object)) return 'cause'
  const hasFailed = (other: string) =>
    failures.includes(other) || isDown(other) || current.some((problem) => objectOf(problem) === other)
  if (isUnder || isDown(object) || facts.failedUpstreamOf(object).some(hasFailed))
    return row.subject.kind === 'guest' ? 'effect' : 'cause'
  const isAlike = problems[0]?.rule === row.rule && row.subject.kind !== 'storage'
  return isAlike && Math.abs(row.since - startedAt) <= togetherSec ? 'failure' : null
}

function withProblem(incident: Incident, row: FindingRow, relation: Relation, facts: IncidentFacts): Incident {
  const added = relation === 'failure' ? failuresOf(row, facts) : []
  const cause = facts.findings.get(incident.cause)
  // The shutdown for a power cut takes the place of its problem, but is not its cause.
  const isExplained = incident.problems.some(({ role }) => role === 'event') || objectOf(row) === 'ups/shutdown'
  return {
    ...incident,
    cause: cause?.under === row.id && !isExplained ? row.id : incident.cause,
    failures: [...new Set([...incident.failures, ...added])],
    problems: [
      // A problem that comes and goes is listed with its first and its last occurrence.
      ...incident.problems.filter(({ id }, index) => id !== row.id || index === 0),
      toProblem(row, relation === 'effect' ? 'effect' : 'cause'),
    ],
    updatedAt: facts.now,
  }
}

function begin(
  problem: IncidentProblem,
  failures: string[],
  startedAt: number,
  all: readonly Incident[],
  now: number,
): Incident {
  const previous = all.findLast(({ problems, endedAt }) => problems[0]?.id === problem.id && endedAt !== null)
  const isRecurrence = previous !== undefined && startedAt - (previous.endedAt ?? 0) < flapWindowSec
  const taken = new Set(all.map(({ id }) => id))
  let sequence = 1
  while (taken.has(`${now}-${sequence}`)) sequence += 1
  return {
    id: `${now}-${sequence}`,
    state: 'active',
    severity: problem.severity,
    startedAt,
    updatedAt: now,
    causeEndedAt: null,
    endedAt: null,
    cause: problem.id,
    failures,
    problems: [problem],
    guests: [],
    recurrences: isRecurrence ? previous.recurrences + 1 : 0,
    seen: null,
  }
}

function assignDisruption(all: readonly Incident[], row: FindingRow, facts: IncidentFacts): readonly Incident[] {
  for (const incident of all) {
    const relation = hasIncidentEnded(incident) ? null : relationOf(row, incident, facts)
    if (relation) return all.with(all.indexOf(incident), withProblem(incident, row, relation, facts))
  }
  const isSilenced = row.onPurpose !== null
  // Its cause begins the incident once it is confirmed.
  const cause = row.under === null ? undefined : facts.findings.get(row.under)
  const waitsForCause =
    cause !== undefined && isDisruption(cause) && cause.state !== 'resolved' && !isListed(all, cause)
  if (isSilenced || waitsForCause || isAwaitingConfirmation(row, facts.now) || facts.isFading(row.id)) return all
  const failures = failuresOf(row, facts)
  const nodesDownSince = idsOf('node', failures).flatMap((name) => facts.nodes.get(name)?.downSince ?? [])
  // A node that has been off for long is not the beginning of this failure.
  const startedAt = Math.min(row.since, ...nodesDownSince.filter((at) => row.since - at <= noticedWithinSec))
  return [...all, begin(toProblem(row, 'cause'), failures, startedAt, all, facts.now)]
}

/** The journal only says why a node went down after it has booted, which may be after the incident has ended. */
function assignEvent(
  all: readonly Incident[],
  row: FindingRow,
  bootedAt: number,
  facts: IncidentFacts,
): readonly Incident[] {
  const [object, event] = [objectOf(row), toProblem(row, 'event')]
  const [node = ''] = idsOf('node', [object])
  const snapshot = facts.snapshotOf(node, bootedAt)
  const ran = new Set(snapshot?.guests.map(({ vmid }) => `guest/${vmid}`))
  // Nobody sees the last node of a cluster go offline.
  const wasClusterDown = (problem: IncidentProblem) =>
    objectOf(problem) === 'cluster' && problem.since <= bootedAt && bootedAt <= (problem.endedAt ?? facts.now)
  const incident = all.findLast(
    ({ failures, problems, startedAt, causeEndedAt }) =>
      bootedAt <= (causeEndedAt ?? facts.now) + bootSlackSec &&
      (failures.includes(object) || problems.some(wasClusterDown)
        ? bootedAt >= startedAt - bootSlackSec
        : startedAt >= bootedAt && causeEndedAt === null && failures.some((other) => ran.has(other))),
  )
  if (!incident) {
    if (!snapshot || row.onPurpose !== null) return all
    return [...all, begin(event, [object], Math.min(bootedAt, Math.max(snapshot.at, row.eventAt ?? 0)), all, facts.now)]
  }
  // The node that failed first explains the others, such as one that HA has reset afterwards.
  const orderOf = (failed: string) =>
    incident.failures.includes(failed) ? incident.failures.indexOf(failed) : Infinity
  const isKnown = incident.problems.some(
    (problem) =>
      problem.id === incident.cause && problem.role === 'event' && orderOf(objectOf(problem)) <= orderOf(object),
  )
  const isGuestOfNode = ({ subject, params }: IncidentProblem) => ran.has(objectOf({ subject, params }))
  return all.with(all.indexOf(incident), {
    ...incident,
    cause: isKnown ? incident.cause : row.id,
    // The guests did not fail by themselves after all.
    failures: [...new Set([...incident.failures.filter((other) => !ran.has(other)), object])],
    problems: [
      ...incident.problems.map((problem) =>
        isGuestOfNode(problem) ? { ...problem, role: 'effect' as const } : problem,
      ),
      event,
    ],
    updatedAt: facts.now,
  })
}

const isListed = (all: readonly Incident[], row: FindingRow): boolean =>
  all.some(({ problems }) => problems.some((problem) => isOccurrence(problem, row)))

/** Puts an open problem into the incident that accounts for it, or begins one. */
export function assignProblem(all: readonly Incident[], row: FindingRow, facts: IncidentFacts): readonly Incident[] {
  if (isListed(all, row)) return all
  const bootedAt = explainedBootOf(row)
  return bootedAt === null ? assignDisruption(all, row, facts) : assignEvent(all, row, bootedAt, facts)
}
