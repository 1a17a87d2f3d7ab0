import type { ClusterStatus, FindingRow, GuestRow, NodeRow, RestoreTestRow, StorageRow } from '@steward/contracts'
import type { ClusterState, ClusterReadings } from '@steward/cluster-state'
import type { ReadingStore } from '../../pve/readers/reading-store.ts'

/**
 * The cluster data that a user may see in the metrics. `known` is unfiltered: only use it to look up the visible rows.
 */
export type MetricsSource = {
  clusterStatus: ClusterStatus
  guests: readonly GuestRow[]
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  findings: readonly FindingRow[]
  /** Newest first. Includes those of guests that the user may not see. */
  restoreTests: readonly RestoreTestRow[]
  /** When the cluster was last read (Unix seconds); null: never. */
  readAt: number | null
  known: {
    inputs: ReadingStore
    readings: ClusterReadings
    /** The traffic of each guest since its start, by VMID. */
    totals: ClusterState['memory']['guests']
  }
}

export const guestIdLabel = ({ kind, id }: GuestRow) => `${kind}/${id}`

/** The `id` label of a cluster. A standalone node uses its own name. */
export const clusterIdLabel = ({ clusterStatus, nodes }: MetricsSource) =>
  `cluster/${clusterStatus.name ?? nodes[0]?.name ?? ''}`

/** 1 if the cluster has quorum, 0 if not, null if unknown. Visible to all users. */
export function quorateValue({ clusterStatus: { quorum } }: MetricsSource): number | null {
  if (quorum.state === 'unknown') return null
  return quorum.state === 'quorate' || quorum.state === 'single-node' ? 1 : 0
}
