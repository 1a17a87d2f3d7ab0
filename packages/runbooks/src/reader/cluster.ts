import type { SettingChange, VersionKind, GuestKind } from '@steward/contracts'
import type { StoredSettings } from '@steward/pve-format'
import type { NodeWithKvm } from './node.ts'

/** The cluster's votes, from the answers of all nodes. `needed`: null on a node without a cluster. */
export type VotesNow = {
  present: number
  needed: number | null
  ofNode: Readonly<Record<string, number>>
  /** Nodes whose votes are still present, but that have begun to shut down. */
  stopping?: readonly string[]
}

/** A cluster member according to corosync.conf. `links` are its addresses by link number. */
export type MemberNow = {
  name: string
  votes: number
  links: Readonly<Record<string, string>>
  /** The address of its API for other nodes, and its certificate's fingerprint. */
  address: string | null
  fingerprint: string | null
  /** Whether the member is online, as seen by the node that was queried. */
  online: boolean
}
/** The cluster's members. `version` is the `config_version` of corosync.conf, which increases with each change. */
export type MembershipNow = { name: string; version: number; quorate: boolean; members: readonly MemberNow[] }

/**
 * An IP address in use. `address` is normalized by `normalizeAddress`. `node`: null for an address that Steward reaches the
 * cluster at, but no node reports as its own. `gateway`: the address is that node's gateway.
 */
export type UsedAddress = { address: string } & (
  | { vmid: number; /** The guest has reported it, but may have it only by DHCP. */ isReported?: true }
  | { node: string | null; gateway?: true }
)
/** The IP addresses in use. `unread`: nodes whose interfaces could not be read, so they may have more addresses. */
export type UsedAddresses = { used: readonly UsedAddress[]; unread: readonly string[] }

/** The QDevice as the asked node's own service reports it; `state` is its word, such as Connected. */
export type QdeviceNow = { host: string; state: string }

export type VmidRange = { lower: number; upper: number }

/**
 * Something that names a VMID, and that a new guest with it would inherit. `name` is a storage, job, user or group.
 * `hidden`: the user may not see it.
 */
export type VmidReference = { vmid: number } & (
  | { kind: 'backup'; name: string; type: GuestKind | null; takenAt: number; isProtected: boolean }
  | { kind: 'volume' | 'job' | 'permission'; name: string }
  | { kind: 'hidden' }
)
/** `isComplete` is false if the backups on some storage are not known. */
export type VmidReferences = { found: readonly VmidReference[]; isComplete: boolean }

/**
 * What a save point stores besides its snapshots. `networks`: the settings of each node's network. `running`: VMIDs.
 */
export type SavePointExtras = { networks: Readonly<Record<string, StoredSettings>>; running: readonly number[] }

export type ClusterReader = {
  nodes(options?: { fresh: boolean }): Promise<readonly NodeWithKvm[]>
  /**
   * Whether changes are possible, optionally as one node sees it; null when unknown. `fresh` has PVE confirm a node's
   * quorum, because the last poll is some seconds old.
   */
  quorate(node?: string, options?: { fresh: boolean }): Promise<boolean | null>
  /** The cluster's votes; null if they are not known. */
  votes(): Promise<VotesNow | null>
  /** The cluster's members as the queried node sees them; null if the node is in no cluster. */
  membership(): Promise<MembershipNow | null>
  /** The name of the node that answers. A removed node still lists all its former members, in any order. */
  ownName(): Promise<string | null>
  /** `config_version` of /etc/pve/corosync.conf, which may be behind the one that corosync uses; null without a cluster. */
  sharedVersion(): Promise<number | null>
  /** The QDevice; null if there is none, or if its service has stopped on the queried node. */
  qdevice(): Promise<QdeviceNow | null>

  /** The lowest VMID that no guest has and that nothing refers to. */
  freeVmid(): Promise<number>
  /**
   * Several such VMIDs in a row, starting at `first` or where PVE begins to look. If the user has chosen `first`, only a
   * guest makes the search go on.
   */
  freeVmids(count: number, first?: number, options?: { isChosen: boolean }): Promise<readonly number[]>
  /** `unlessInBatch`: a child run reads nothing, because its wizard has listed the storages once for all of them. */
  vmidReferences(vmids: readonly number[], options?: { unlessInBatch: boolean }): Promise<VmidReferences>
  /** The datacenter's range for new VMIDs, without `upper` itself; null when no range is set. */
  vmidRange(): Promise<VmidRange | null>
  /** PVE's words if the datacenter's option `next-id` forbids a new guest with this VMID. */
  vmidRefusal(vmid: number): Promise<string | null>
  /** Tags as PVE stores them: in lower case, unless the datacenter's options distinguish case. */
  storedTags(tags: string): Promise<string>
  pools(): Promise<readonly string[]>
  /** Addresses of guests, by their configuration, and of nodes; includes guests that the user may not see. */
  usedAddresses(): Promise<UsedAddresses>

  /** The HA rules that name a resource, such as `vm:101`. None before PVE 9. */
  haRulesOf(sid: string): Promise<readonly string[]>
  /** The HA groups; empty once PVE has replaced them by rules. */
  haGroups(): Promise<readonly string[]>
  /** All changes of an object's settings that Steward has recorded. */
  changesOf(kind: VersionKind, id: string): Promise<readonly SettingChange[]>
  /** The states in which the unverified steps of recent runs have left their targets. Only plans can read them. */
  leftovers(): Promise<readonly string[]>
  /** The ID of the API token with which Steward reads this cluster; null if it has none. */
  readingToken(): Promise<string | null>
  /** What a save point stores besides its snapshots; empty if another installation made it. */
  savedWith(name: string): Promise<SavePointExtras>
}
