import type { ClusterListEntry } from '@steward/contracts'
import { sortRows } from '../../ui/index.ts'
import { type Headline, headlineOf } from '../overview/index.ts'

/** `headline` is null where the user is not signed in. */
export type ClusterWithHeadline = ClusterListEntry & { headline: Headline | null }

/** A cluster without an open page is read only every few minutes. */
const staleAfterSec = 600

/** An unreachable cluster may be fine, so one that is known to be broken comes before it. */
function rankOf({ headline }: ClusterWithHeadline): number {
  if (!headline) return 4
  if (headline.worst === 'critical') return headline.problem ? 0 : 1
  return { warn: 2, unknown: 3, fine: 5 }[headline.worst]
}

/** Each cluster with the headline of its overview: worst first, then by name. */
export function rankClusters(lines: readonly ClusterListEntry[], now: number): ClusterWithHeadline[] {
  const judged = lines.map((line) => {
    const { state } = line
    const isStale = now - (state?.readAt ?? now) > staleAfterSec
    return { ...line, headline: state && headlineOf(state.facts, { findings: state.findings, now, isStale }) }
  })
  return sortRows(judged, ({ name }) => name, false).toSorted((a, b) => rankOf(a) - rankOf(b))
}
