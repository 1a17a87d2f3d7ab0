import type { GuestRow, NodeRow, QuorumStatus, StorageRow, TaskRow } from '@steward/contracts'
import type { Motion } from './motion.ts'
import type { Presence } from './presence.ts'

/** The rows of all lists by id, with the data that the next reading needs. */
export type ClusterState = {
  guests: ReadonlyMap<string, GuestRow>
  nodes: ReadonlyMap<string, NodeRow>
  storages: ReadonlyMap<string, StorageRow>
  tasks: ReadonlyMap<string, TaskRow>
  quorum: QuorumStatus
  memory: {
    guests: ReadonlyMap<string, Motion>
    nodes: ReadonlyMap<string, Motion>
    stoppedByPerson: ReadonlySet<string>
    failedToStart?: ReadonlySet<string>
    presence: ReadonlyMap<string, Presence>
    /** Guests that were running when their node failed, and have not run since. */
    lostWithNode: ReadonlySet<string>
    /** The node whose view is used. */
    viewer: string | null
    /** When the votes first seemed to be lowered by hand (Unix seconds); null if they do not. */
    loweredAt: number | null
    /** New storages that were never seen available, and since when (Unix seconds), as long as that is normal. */
    newStorages?: ReadonlyMap<string, number>
  }
}
