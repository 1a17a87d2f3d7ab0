import type { NodeWithoutMetrics } from '@steward/contracts'
import type { ObservedSince } from '@steward/diagnostics'
import { reachOf } from '@steward/verdicts'

export type NodeAbsences = NonNullable<ObservedSince['nodeAbsences']>
export const noAbsences: NodeAbsences = []

/** As long as events in the journal count. */
const keptSec = 86_400

/** When all nodes go off together, none is ever seen offline. */
const isLeaving = ({ state, shutdownAt }: NodeWithoutMetrics): boolean => state === 'offline' || Boolean(shutdownAt)

/** Records when nodes were offline. One that was back without a boot had only lost its links, so that is dropped. */
export function trackNodeAbsences(
  before: NodeAbsences,
  nodes: ReadonlyMap<string, NodeWithoutMetrics>,
  now: number,
): NodeAbsences {
  const known = before.flatMap((absence) => {
    const node = nodes.get(absence.node)
    if (absence.to !== null) return now - absence.to < keptSec ? absence : []
    // Its guests can take minutes to stop, and its links only go down afterwards.
    if (node?.downSince && node.downSince > absence.from) return { ...absence, from: node.downSince }
    if (node && (!reachOf(node).isMember || isLeaving(node) || node.unknown === 'starting' || node.startedAt === null))
      return absence
    // A quick reboot can be over before the other nodes miss the node.
    const bootedAt = node?.startedAt ?? now
    return bootedAt > absence.from - 60 ? { ...absence, to: Math.max(absence.from, bootedAt) } : []
  })
  const added = [...nodes.values()]
    .filter((row) => isLeaving(row) && !known.some(({ node, to }) => node === row.name && to === null))
    .map(({ name, downSince }) => ({ node: name, from: downSince ?? now, to: null }))
  const next = [...known, ...added]
  return next.length === before.length && next.every((absence, index) => absence === before[index]) ? before : next
}
