import type { FindingRow, GuestRow, Incident, NotificationFilter } from '@steward/contracts'

/** Whether a problem matches a target's filter. Severity and timing are decided in `due-notifications.ts`. */
export type ProblemFilter = (row: Pick<FindingRow, 'rule' | 'area' | 'subject'>) => boolean

type FilterOptions = { target: string; route: NotificationFilter; cluster: Pick<ClusterProblems, 'id' | 'guests'> }

export function createProblemFilter({ target, route, cluster }: FilterOptions): ProblemFilter {
  const { clusters, areas, tags } = route
  if (clusters.length > 0 && !clusters.includes(cluster.id)) return () => false
  return ({ rule, area, subject }) => {
    // Do not notify a target of its own failure: the message could only arrive once the failure is over.
    if (subject.kind === 'steward' && subject.id === `notifications/${target}`) return false
    // An unreadable cluster hides all other problems, so it is notified whatever the filter says.
    if (rule.startsWith('blind-')) return true
    if (areas.length > 0 && !areas.some((candidate) => candidate === area)) return false
    return tags.length === 0 || tagsOf(subject, cluster.guests).some((tag) => tags.includes(tag))
  }
}

function tagsOf({ kind, id }: FindingRow['subject'], guests: ReadonlyMap<string, GuestRow>): readonly string[] {
  return kind === 'guest' ? (guests.get(id.split('/')[0] ?? '')?.tags ?? []) : []
}
/** A cluster with its problems. */
export type ClusterProblems = {
  id: string
  name: string
  findings: ReadonlyMap<string, FindingRow>
  guests: ReadonlyMap<string, GuestRow>
  incidents: readonly Incident[]
  /** False while the problems are those of an earlier reading. */
  isReadable: boolean
  /** Whether an open problem was missing in the last reading. */
  isFading: (id: string) => boolean
  /** When Steward's data was last replaced by an older copy. */
  restoredAt?: number | undefined
}
