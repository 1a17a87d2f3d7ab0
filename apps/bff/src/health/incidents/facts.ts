import type { ClusterState } from '@steward/cluster-state'
import type { FindingRow, GuestRow } from '@steward/contracts'

/** The guests that ran on a node when it was last seen working, and when that was (Unix seconds). */
export type NodeSnapshot = {
  at: number
  guests: readonly GuestRow[]
  /** When they were last seen to run on, while the node was cut off from its cluster. */
  cutOffAt?: number | undefined
}

/** What is known now. Objects are named as in an incident's `failures`. */
export type IncidentFacts = Pick<ClusterState, 'guests' | 'nodes' | 'quorum'> & {
  now: number
  /** False while the rows are those of an earlier reading. Nothing ends then. */
  isReadable: boolean
  /** A run is shutting everything down, keeping it off, or starting it again. No incident ends then either. */
  isShutDown: boolean
  findings: ReadonlyMap<string, FindingRow>
  /** Whether an open problem was missing in the last reading, and only waits to be resolved. */
  isFading: (id: string) => boolean
  /** `bootedAt`: the snapshot from before this boot, instead of the newest one. */
  snapshotOf: (node: string, bootedAt?: number) => NodeSnapshot | undefined
  /** The failed storages and guests that a guest or storage depends on. */
  failedUpstreamOf: (object: string) => readonly string[]
}
