import type { ClusterState } from '@steward/cluster-state'
import { nodeVerdict } from '@steward/verdicts'
import type { IncidentFacts, NodeSnapshot } from './facts.ts'
import { sameBootSec } from './problem-roles.ts'

/** Keeps the whole list, because it is shared with the cluster state and only searched after a failure. */
type Sighting = Omit<NodeSnapshot, 'guests'> & {
  bootedAt: number
  guests: ClusterState['guests']
  snapshot?: NodeSnapshot | undefined
}

/** Remembers what ran on each node, because PVE cannot say that once the node has failed or rebooted. */
export function createNodeSnapshots(): {
  observe(state: Pick<ClusterState, 'guests' | 'nodes'>, readAt: number): void
  snapshotOf: IncidentFacts['snapshotOf']
} {
  const newest = new Map<string, Sighting>()
  const beforeBoot = new Map<string, Sighting>()
  return {
    observe({ nodes, guests }, at) {
      for (const node of nodes.values()) {
        const last = newest.get(node.name)
        if (last && node.state === 'cut-off') newest.set(node.name, { ...last, cutOffAt: at, snapshot: undefined })
        // While its statistics stall, the states of a node's guests are unknown.
        if (nodeVerdict(node).state !== 'works' || node.unknown !== null || node.startedAt === null) continue
        if (last && node.startedAt - last.bootedAt >= sameBootSec) beforeBoot.set(node.name, last)
        newest.set(node.name, { at, bootedAt: node.startedAt, guests })
      }
    },
    snapshotOf(node, bootedAt) {
      const sighting = [newest.get(node), beforeBoot.get(node)].find(
        (candidate) => candidate && (bootedAt === undefined || bootedAt - candidate.bootedAt >= sameBootSec),
      )
      if (!sighting) return undefined
      const guests = () =>
        [...sighting.guests.values()].filter((guest) => guest.node === node && guest.state === 'running')
      return (sighting.snapshot ??= { at: sighting.at, cutOffAt: sighting.cutOffAt, guests: guests() })
    },
  }
}
