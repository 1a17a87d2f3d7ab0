import type { Incident, NotificationFilter } from '@steward/contracts'
import { isAwaited } from '@steward/verdicts'
import { calmSec } from '../../health/incidents/advance-incidents.ts'
import { objectOf } from '../../health/incidents/problem-roles.ts'
import type { ClusterProblems, ProblemFilter } from './problem-filter.ts'

type Scope = {
  route: NotificationFilter
  concerns: ProblemFilter
  cluster: Pick<ClusterProblems, 'id' | 'guests'>
  now: number
}

/**
 * What an incident is for one target. `isWhole`: the target gets the problem that began it. Otherwise it only has its
 * own problems and guests, and is over once they are.
 */
export type IncidentPart = Incident & { isWhole: boolean; whole: Incident }

export function partOf(incident: Incident, { route, concerns, cluster, now }: Scope): IncidentPart | null {
  const { clusters, areas, tags } = route
  const [first] = incident.problems
  if (!first || (clusters.length > 0 && !clusters.includes(cluster.id))) return null
  const problems = incident.problems.filter(concerns)
  const isWhole = problems.includes(first)
  const objects = new Set(problems.map(objectOf))
  const isInArea = areas.length === 0 || areas.some((area) => area === first.area)
  const guests = incident.guests.filter(({ vmid }) => {
    if (objects.has(`guest/${vmid}`)) return true
    const hasTag = cluster.guests.get(String(vmid))?.tags.some((tag) => tags.includes(tag))
    return (isWhole || isInArea) && (tags.length === 0 || hasTag)
  })
  const part = { ...incident, problems, guests, isWhole, whole: incident }
  // A guest of another target may have begun the incident.
  if (isWhole && (tags.length === 0 || first.subject.kind !== 'guest')) return part
  if (problems.length + guests.length === 0) return null
  const failures = incident.failures.filter((object) => objects.has(object))
  const ends = [...problems.map(({ endedAt }) => endedAt), ...guests.map(({ until }) => until)]
  const endedAt = ends.reduce<number>((last, at) => Math.max(last, at ?? Infinity), 0)
  if (now - endedAt < calmSec) return { ...part, failures }
  const hasRecovered =
    problems.every(({ isUnseen }) => !isUnseen) &&
    !guests.some((guest) => isAwaited(guest) || guest.state === 'off' || guest.state === 'removed')
  return { ...part, failures, endedAt, state: hasRecovered ? 'resolved' : 'closed' }
}
