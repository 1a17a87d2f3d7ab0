import type { GuestRow, NodeRow, QuorumStatus, StorageRow, TaskRow } from '@steward/contracts'
import type { NodePresence } from './presence.ts'
import type { UsageSample } from './usage-samples.ts'

/** The current rows of all lists by id, plus what must be remembered until the next poll. */
export type ClusterState = {
  guests: ReadonlyMap<string, GuestRow>
  nodes: ReadonlyMap<string, NodeRow>
  storages: ReadonlyMap<string, StorageRow>
  tasks: ReadonlyMap<string, TaskRow>
  quorum: QuorumStatus
  memory: {
    guests: ReadonlyMap<string, UsageSample>
    nodes: ReadonlyMap<string, UsageSample>
    stoppedByPerson: ReadonlySet<string>
    failedToStart?: ReadonlySet<string>
    presence: ReadonlyMap<string, NodePresence>
    /** Guests that were running when their node failed, and have not run since. */
    lostWithNode: ReadonlySet<string>
    /** The node whose view is used. */
    viewer: string | null
    /** When the expected votes first appeared to be lowered manually (Unix seconds); null if they do not. */
    loweredAt: number | null
    /**
     * When each new storage first appeared (Unix seconds), while it is still within its grace period and not yet
     * available.
     */
    newStorages?: ReadonlyMap<string, number>
  }
}
