import type { ReadPath, ReadArgs, ReadReply } from '@steward/pve-format/api'
import type { UnconnectedPve, CallTarget } from './acts.ts'
import type { ExternalClient } from './external-client.ts'
import type { AccessReader } from './reader/access.ts'
import type { BackupReader } from './reader/backup.ts'
import type { ClusterReader } from './reader/cluster.ts'
import type { DiskReader } from './reader/disks.ts'
import type { FirewallReader } from './reader/firewall.ts'
import type { GuestReader } from './reader/guest.ts'
import type { ApplicationReader } from './reader/applications.ts'
import type { GuestUpdateReader } from './reader/guest-update.ts'
import type { NodeReader } from './reader/node.ts'
import type { RestoreTestReader } from './reader/restore-test.ts'
import type { SafetyReader } from './reader/safety.ts'
import type { SpaceReader } from './reader/space.ts'
import type { StorageReader } from './reader/storage.ts'
import type { TaskReader } from './reader/task.ts'

export type * from './reader/access.ts'
export type * from './reader/backup.ts'
export type * from './reader/cluster.ts'
export type * from './reader/disks.ts'
export type * from './reader/failover.ts'
export type * from './reader/firewall.ts'
export type * from './reader/guest.ts'
export type * from './reader/applications.ts'
export type * from './reader/guest-update.ts'
export type * from './reader/node.ts'
export type * from './reader/restore-test.ts'
export type * from './reader/safety.ts'
export type * from './reader/space.ts'
export type * from './reader/storage.ts'
export type * from './reader/task.ts'

/**
 * Reads PVE with the permissions of the user whose run it is. Each function asks PVE at that moment, unless its comment
 * says otherwise; `cluster.nodes` comes from the last poll. Connection errors are thrown: the engine waits and tries
 * again.
 */
export type PveReader = {
  /** Any GET call, typed from PVE's schema. The groups below are for reads that combine calls or use polled data. */
  get<Path extends ReadPath>(
    this: void,
    path: Path,
    ...args: object extends ReadArgs<Path> ? [ReadArgs<Path>?] : [ReadArgs<Path>]
  ): Promise<ReadReply<Path>>
  access: AccessReader
  backup: BackupReader
  cluster: ClusterReader
  disks: DiskReader
  firewall: FirewallReader
  guest: GuestReader
  node: NodeReader
  storage: StorageReader
  space: SpaceReader
  task: TaskReader
  safety: SafetyReader
  assumed?: Assumptions
  restoreTest: RestoreTestReader
  guestUpdate: GuestUpdateReader
  applications: ApplicationReader
  /** Reads another PVE, with the permissions that the user has there. */
  at(target: CallTarget): Promise<PveReader>
  /** For a user without `Sys.Audit`: reads with Steward's own token. Show the user nothing of what it returns. */
  asAuditor?(): PveReader | null
  may(path: string, privilege: string): boolean
  /** `user@realm` of the user whose run it is. */
  user: string
  /** Where Steward itself reaches this PVE, and the certificate that it expects there; null when unknown. */
  entry: Pick<UnconnectedPve, 'address' | 'port' | 'fingerprint'> | null
  /** Servers that are not PVE. */
  outside: ExternalClient
  /** The command that makes a node trust this address of Steward; null when Steward knows none. */
  trustFor(url: string): string | null
  /** The guest and the node that Steward itself runs on, as far as known. */
  self: { vmid: number | null; node: string | null }
  /** The current time in Unix seconds. */
  now(): number
}

/** The expected results of earlier child runs. `stopped` and `unlocked` are VMIDs. */
export type Assumptions = {
  stopped?: number
  unlocked?: number
  deletedSnapshots?: readonly string[]
  isHaDisarmed?: true
  hasLeftHaRule?: true
}
