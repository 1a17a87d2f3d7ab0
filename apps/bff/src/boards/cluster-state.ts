import type { GuestRow, NodeRow, QuorumStatus, StorageRow } from '@steward/contracts'

/** A cluster as it was last read. */
export type BoardClusterState = {
  guests: ReadonlyMap<string, GuestRow>
  nodes: ReadonlyMap<string, NodeRow>
  storages: ReadonlyMap<string, StorageRow>
  quorum?: Pick<QuorumStatus, 'views'>
  /** Whether there are signs that the VMID has just passed to another guest. */
  isSuspect?: (vmid: string) => boolean
  /** Since when an open incident has the guest as down. */
  downSince?: (vmid: string) => number | undefined
  /** Whether an application in the guest fails. */
  hasFailingApplication?: (vmid: string) => boolean
  /** The last attempt to read the cluster has failed. */
  isUnreadable?: boolean
  /** When the cluster was last read (Unix seconds); null: never. */
  readAt: number | null
}
