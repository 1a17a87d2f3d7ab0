import type { FindingRow, GuestRow, Route } from '@steward/contracts'

/** Whether a target gets a problem, judged by its subject. Severity and time are judged in `due.ts`. */
export type Concerns = (row: FindingRow) => boolean

type Wanted = { target: string; route: Route; cluster: Pick<Watched, 'id' | 'guests'> }

export function concerns({ target, route, cluster }: Wanted): Concerns {
  const { clusters, areas, tags } = route
  if (clusters.length > 0 && !clusters.includes(cluster.id)) return () => false
  return ({ rule, area, subject }) => {
    // The target would get the message about its own failure when that is over.
    if (subject.kind === 'steward' && subject.id === `notifications/${target}`) return false
    // Nothing else can be found then, whatever the route selects.
    if (rule.startsWith('blind-')) return true
    if (areas.length > 0 && !areas.some((one) => one === area)) return false
    return tags.length === 0 || tagsOf(subject, cluster.guests).some((tag) => tags.includes(tag))
  }
}

function tagsOf({ kind, id }: FindingRow['subject'], guests: ReadonlyMap<string, GuestRow>): readonly string[] {
  return kind === 'guest' ? (guests.get(id.split('/')[0] ?? '')?.tags ?? []) : []
}
/** A cluster with its problems. */
export type Watched = {
  id: string
  name: string
  findings: ReadonlyMap<string, FindingRow>
  guests: ReadonlyMap<string, GuestRow>
}
