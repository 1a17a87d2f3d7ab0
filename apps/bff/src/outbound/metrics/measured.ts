import type { ClusterStatus, FindingRow, GuestRow, NodeRow, StorageRow } from '@steward/contracts'
import type { ClusterState, Readings } from '@steward/cluster-state'
import type { ReadingStore } from '../../pve/readers/reading-store.ts'

/** The part of a cluster that a user may see. `known` holds everything that was read; only data of these rows may be output. */
export type Measured = {
  facts: ClusterStatus
  guests: readonly GuestRow[]
  nodes: readonly NodeRow[]
  storages: readonly StorageRow[]
  findings: readonly FindingRow[]
  /** Unix seconds; null: never. */
  readAt: number | null
  known: {
    facts: ReadingStore
    readings: Readings
    /** The traffic of each guest since its start, by VMID. */
    totals: ClusterState['memory']['guests']
  }
}

export const guestId = ({ kind, id }: GuestRow) => `${kind}/${id}`

/** A single node uses its own name. */
export const clusterId = ({ facts, nodes }: Measured) => `cluster/${facts.name ?? nodes[0]?.name ?? ''}`

/** Visible to everybody; null: not known. */
export function quorate({ facts: { quorum } }: Measured): number | null {
  if (quorum.state === 'unknown') return null
  return quorum.state === 'quorate' || quorum.state === 'single-node' ? 1 : 0
}
