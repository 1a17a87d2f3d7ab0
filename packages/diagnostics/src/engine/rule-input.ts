import type {
  GuestRow,
  NodeRow,
  PveMessage,
  QuorumStatus,
  SteadyGuest,
  SteadyNode,
  StorageRow,
  TaskRow,
} from '@steward/contracts'
import type {
  BackupJob,
  Certificate,
  ConfigValues,
  HaResource,
  NodeDisk,
  NodeNetwork,
  NodeTime,
  NotBackedUp,
  Package,
  PendingRow,
  PveConfigNode,
  PveHaRow,
  PveNodeStatus,
  ReplicationJob,
  Repositories,
  Service,
  Snapshot,
  StorageConfig,
  Subscription,
  ThinPool,
  ZfsPool,
} from '@steward/pve-format'

/** The types of PVE's replies, so that rules can import them together with their input. */
export type * from '@steward/pve-format'

/** Why an input is missing. The runner reports the rule as "not checked", never as "fine". */
export type Missing = { reason: 'not-read-yet' | 'no-right' | 'read-failed' | 'not-in-this-version'; message: string }
/** An input with the time of its reading (Unix seconds) and the call that returned it. */
export type Read<T> = { value: T; readAt: number; call: string }

/** Input that is read for each node or guest: each entry has its own time, or its own reason for missing. */
export type ByKey<T> = { read: ReadonlyMap<string, Read<T>>; missing: ReadonlyMap<string, Missing> }

/** A guest's configuration from PVE's file (all values are strings), with pending changes. */
export type GuestConfig = {
  values: ConfigValues
  pending: readonly PendingRow[]
}
export type Agent = {
  answers: boolean
  /** PVE's error message if the agent does not answer. */
  message: string | null
  since: number
  /** "6.12.48+deb13-cloud-amd64"; only read if a device of the node is passed through to the guest. */
  kernel?: string | null | undefined
  /** Mounted file systems that can fill up; null if the agent does not report them. */
  fileSystems?: readonly FileSystem[] | null | undefined
}
/** `mount` comes from the guest and is untrusted: "/", "/srv", "C:\\". */
export type FileSystem = { mount: string; used: number; max: number }
/** `/cluster/ceph/status`, which is the output of `ceph status`; only the fields that rules use. */
export type CephStatus = {
  health: string
  /** Ceph's failed health checks: name, severity, and Ceph's own sentence. */
  checks: readonly { name: string; severity: string; message: string }[]
  osds: number | null
  osdsUp: number | null
}
/** The service that records a node's usage, and the shared storages that it waits for. */
export type Pvestatd = { node: string; runs: boolean; waitsFor: readonly string[] }
/** A backup that Proxmox Backup Server has verified and found to be damaged. */
export type BrokenBackup = { volid: string; vmid: number | null; takenAt: number | null }
/** The time of each guest's newest backup on one storage that has not failed verification (Unix seconds). */
export type NewestBackups = readonly { vmid: number; takenAt: number }[]
/** A pool with the output of `zpool status`, if that could be read. */
export type ZfsPoolStatus = ZfsPool & {
  /** ZFS's sentence, such as "No known data errors". */
  errors?: string | undefined
  /** `errors`: the sum of its read, write and checksum errors. */
  devices?: readonly { name: string; state: string; errors: number }[] | undefined
}
export type Vnet = { vnet: string; zone?: string | undefined; vlanaware?: number | undefined }
export type User = { userid: string; enable?: number | undefined; expire?: number | undefined }
/** Since when a state has been unchanged, as observed by Steward (Unix seconds); saved across restarts. */
export type Observed = {
  lockSince: ReadonlyMap<string, number>
  nodeOfflineSince: ReadonlyMap<string, number>
  /** Nodes that the cluster sees but that do not answer Steward. Not saved. */
  silentSince?: ReadonlyMap<string, number>
  /** By `vmid:state`. `vmid:new`: since when a guest that Steward saw appear has existed without ever running. */
  stateSince: ReadonlyMap<string, number>
  /**
   * Guests that are off and were seen running right before. Not saved: while Steward was not running, anything may have
   * happened.
   */
  wentOff: ReadonlySet<string>
  storageUsed: ReadonlyMap<string, readonly { at: number; used: number }[]>
}

/**
 * A notification target that rejects messages: since when, how often it was tried, and its answer (untrusted input).
 */
export type FailingTarget = {
  id: string
  name: string
  tries: number
  answer: string
  /** A browser that has to be allowed again; Steward no longer tries to send to it. */
  isExpired?: boolean
}

/** A limit of one server that is exceeded. For the heap, `value` is the need in MiB. */
export type Overload = { of: 'clusters' | 'guests' | 'heap'; value: number; max: number }

export type RemovedGuest = {
  run: number
  vmid: number
  name: string
  node: string
  /** The backup from which it can be restored, and whether that node is a member of the cluster. */
  archive: string
  isHere: boolean
  /** It was to be replaced by this backup, which failed. */
  hasFailed: boolean
}

/** All input that rules may need. The first lists are the cluster's live state; the rest is read for the rules. */
export type RuleInput = {
  guests: Read<readonly SteadyGuest[]>
  nodes: Read<readonly SteadyNode[]>
  /** The same lists with all figures. A rule that needs them runs after every reading, the others after changes. */
  guestUsage: Read<readonly GuestRow[]>
  nodeUsage: Read<readonly NodeRow[]>
  storages: Read<readonly StorageRow[]>
  tasks: Read<readonly TaskRow[]>
  quorum: Read<QuorumStatus>
  ha: Read<readonly PveHaRow[]>
  haResources: Read<readonly HaResource[]>
  clusterNodes: Read<readonly PveConfigNode[]>
  backupJobs: Read<readonly BackupJob[]>
  notBackedUp: Read<readonly NotBackedUp[]>
  storageConfig: Read<readonly StorageConfig[]>
  /** Removed storages that guests still refer to. */
  goneStorages: Read<readonly string[]>
  /** null: no Ceph is installed. */
  ceph: Read<CephStatus | null>
  clusterOptions: Read<Readonly<Record<string, unknown>>>
  vnets: Read<readonly Vnet[]>
  users: Read<readonly User[]>
  /** Names of removed nodes that are online and still have this cluster's configuration. */
  strangers: Read<readonly string[]>
  guestConfigs: ByKey<GuestConfig>
  snapshots: ByKey<readonly Snapshot[]>
  agents: ByKey<Agent>
  /** By storage; only for Proxmox Backup Server, because only it verifies backups. */
  brokenBackups: ByKey<readonly BrokenBackup[]>
  /** By storage if it is shared, otherwise by `node/storage`. */
  newestBackups: ByKey<NewestBackups>
  /** Whether QEMU itself answers; only checked if the guest's usage data casts doubt on it. */
  qemuAnswers: ByKey<boolean>
  /** The present content of the cloud-init drive, and the content that PVE would write now. */
  cloudInit: ByKey<readonly PendingRow[]>
  /** Why the usage data of nodes does not change, as far as known. */
  pvestatd: Read<readonly Pvestatd[]>
  nodeStatus: ByKey<PveNodeStatus>
  nodeServices: ByKey<readonly Service[]>
  nodeDisks: ByKey<readonly (NodeDisk & { celsius?: number | null })[]>
  nodeZfs: ByKey<readonly ZfsPoolStatus[]>
  nodeThinPools: ByKey<readonly ThinPool[]>
  nodeNetwork: ByKey<NodeNetwork>
  nodeCertificates: ByKey<readonly Certificate[]>
  nodePackages: ByKey<readonly Package[]>
  nodeRepositories: ByKey<Repositories>
  nodeSubscription: ByKey<Subscription>
  nodeTime: ByKey<NodeTime>
  nodeReplication: ByKey<readonly ReplicationJob[]>
  observed: Read<Observed>
  /** Steward's own notification targets; they do not belong to a cluster, so only the first one has them. */
  failingTargets: Read<readonly FailingTarget[]>
  /** Releases of Steward that are newer than the running one; only read if the check is enabled. */
  newerVersions: Read<readonly string[]>
  /** Shared tablets whose key was copied; like the targets, only in the first cluster. */
  lockedDevices: Read<readonly { id: string; name: string }[]>
  /** The state of Steward's own data; null where nothing is wrong. Like the targets, only in the first cluster. */
  ownData: Read<{ fullFolder: string | null; backupFailure: string | null; rolledBackAt: number | null }>
  /** null within the limits. Like the targets, only in the first cluster. */
  overload: Read<Overload | null>
  /** Scheduled changes that wait for a person or have failed. */
  plannedChanges: Read<readonly { id: number; state: string }[]>
  /** Guests that a change has removed for a restore, and that are not restored yet. `run`: its number. */
  removedGuests: Read<readonly RemovedGuest[]>
  /** Nodes that a change is rebooting or shutting down. `run`: its number; `since`: Unix seconds. */
  stoppingNodes: Read<readonly { run: number; node: string; reboots: boolean; since: number }[]>
  /** Notifications that PVE has sent to Steward, without those about problems that Steward finds itself. */
  pveMessages: Read<readonly PveMessage[]>
}
export type InputName = keyof RuleInput

/** Input that Steward has without asking PVE. */
export type OwnInput = Pick<
  RuleInput,
  | 'failingTargets'
  | 'newerVersions'
  | 'lockedDevices'
  | 'ownData'
  | 'overload'
  | 'plannedChanges'
  | 'removedGuests'
  | 'stoppingNodes'
  | 'pveMessages'
>

/** The input as it was read: a part may be missing, with its reason. */
export type RuleInputs = { [N in InputName]: RuleInput[N] | Missing }

export const isMissing = (part: object): part is Missing => 'reason' in part && 'message' in part
