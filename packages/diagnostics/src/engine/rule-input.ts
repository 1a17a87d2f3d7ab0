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

/** Re-exports the types of PVE's replies, so that rules can import them together with their inputs. */
export type * from '@steward/pve-format'

/** Why an input is missing. The runner reports the rule as "not checked", never as "fine". */
export type Missing = { reason: 'not-read-yet' | 'no-right' | 'read-failed' | 'not-in-this-version'; message: string }
/** An input with the time of its reading (Unix seconds) and the call that returned it. */
export type Read<T> = { value: T; readAt: number; call: string }

/** An input that is read per node or guest. Each entry has its own read time, or its own reason for being missing. */
export type ByKey<T> = { read: ReadonlyMap<string, Read<T>>; missing: ReadonlyMap<string, Missing> }

/** A guest's configuration from PVE's file (all values are strings), with pending changes. */
export type GuestConfig = {
  values: ConfigValues
  pending: readonly PendingRow[]
}
export type Agent = {
  answers: boolean
  /** PVE's error message if the guest agent does not respond. */
  message: string | null
  since: number
  /**
   * The guest's kernel, such as "6.12.48+deb13-cloud-amd64". Only read if a host device is passed through to the guest.
   */
  kernel?: string | null | undefined
  /** Mounted file systems that can fill up; null if the agent does not report them. */
  fileSystems?: readonly FileSystem[] | null | undefined
}
/** A file system inside a guest. `mount` ("/", "/srv", "C:\\") comes from the guest and is untrusted. */
export type FileSystem = { mount: string; used: number; max: number }
/** `/cluster/ceph/status`, which is the output of `ceph status`; only the fields that rules use. */
export type CephStatus = {
  health: string
  /** Ceph's failed health checks, each with Ceph's own message. */
  checks: readonly { name: string; severity: string; message: string }[]
  osds: number | null
  osdsUp: number | null
}
/** The state of pvestatd, which records a node's usage, and the shared storages that it is waiting for. */
export type Pvestatd = { node: string; runs: boolean; waitsFor: readonly string[] }
/** A backup that Proxmox Backup Server has verified and found to be damaged. */
export type BrokenBackup = { volid: string; vmid: number | null; takenAt: number | null }
/** The time of each guest's newest backup on one storage that has not failed verification (Unix seconds). */
export type NewestBackups = readonly { vmid: number; takenAt: number }[]
/** A pool with the output of `zpool status`, if that could be read. */
export type ZfsPoolStatus = ZfsPool & {
  /** The error summary from ZFS, such as "No known data errors". */
  errors?: string | undefined
  /** The pool's devices. `errors` is the sum of a device's read, write and checksum errors. */
  devices?: readonly { name: string; state: string; errors: number }[] | undefined
}
export type Vnet = { vnet: string; zone?: string | undefined; vlanaware?: number | undefined }
export type User = { userid: string; enable?: number | undefined; expire?: number | undefined }
/** When Steward first observed each current state (Unix seconds). Saved across restarts. */
export type Observed = {
  lockSince: ReadonlyMap<string, number>
  nodeOfflineSince: ReadonlyMap<string, number>
  /** Since when each node has not responded to Steward although the cluster sees it. Not saved. */
  silentSince?: ReadonlyMap<string, number>
  /**
   * Keyed by `vmid:state`. The key `vmid:new` gives the time at which a guest appeared, as long as it has never run.
   */
  stateSince: ReadonlyMap<string, number>
  /**
   * Guests that Steward saw go from running to stopped. Not saved, because anything may have happened while Steward was
   * down.
   */
  wentOff: ReadonlySet<string>
  storageUsed: ReadonlyMap<string, readonly { at: number; used: number }[]>
}

/** A notification target that rejects messages: since when, the number of attempts, and its response (untrusted). */
export type FailingTarget = {
  id: string
  name: string
  tries: number
  answer: string
  /** True for a browser whose push subscription has expired. Steward no longer tries to send to it. */
  isExpired?: boolean
}

/** A capacity limit that this Steward server exceeds. For the heap, `value` is the required size in MiB. */
export type Overload = { of: 'clusters' | 'guests' | 'heap'; value: number; max: number }

export type RemovedGuest = {
  run: number
  vmid: number
  name: string
  node: string
  /** The backup from which the guest can be restored. `isHere` is whether `node` is a member of the cluster. */
  archive: string
  isHere: boolean
  /** True if the guest was to be replaced from this backup, and the restore failed. */
  hasFailed: boolean
}

/** All inputs that a rule can request. The first lists are the live cluster state; the rest are read only for rules. */
export type RuleInput = {
  guests: Read<readonly SteadyGuest[]>
  nodes: Read<readonly SteadyNode[]>
  /**
   * The guest and node lists including usage metrics. A rule that needs these runs after every poll, and other rules
   * only after a change.
   */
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
  /** The Ceph status; null if Ceph is not installed. */
  ceph: Read<CephStatus | null>
  clusterOptions: Read<Readonly<Record<string, unknown>>>
  vnets: Read<readonly Vnet[]>
  users: Read<readonly User[]>
  /** Names of removed nodes that are online and still have this cluster's configuration. */
  strangers: Read<readonly string[]>
  guestConfigs: ByKey<GuestConfig>
  snapshots: ByKey<readonly Snapshot[]>
  agents: ByKey<Agent>
  /** Backups that failed verification, by storage. Only Proxmox Backup Server verifies backups. */
  brokenBackups: ByKey<readonly BrokenBackup[]>
  /** Keyed by storage name for a shared storage, and otherwise by `node/storage`. */
  newestBackups: ByKey<NewestBackups>
  /** Whether a VM's QEMU process responds. Only checked if the VM's usage metrics suggest that it is frozen. */
  qemuAnswers: ByKey<boolean>
  /** The current content of each cloud-init drive, and the content that PVE would write now. */
  cloudInit: ByKey<readonly PendingRow[]>
  /** What is known about why a node's usage metrics have stopped updating. */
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
  /** Steward's failing notification targets. They belong to no cluster, so only the first cluster gets this input. */
  failingTargets: Read<readonly FailingTarget[]>
  /** Releases of Steward that are newer than the running one; only read if the check is enabled. */
  newerVersions: Read<readonly string[]>
  /** Shared tablets that were locked because their key was copied. Only the first cluster gets this input. */
  lockedDevices: Read<readonly { id: string; name: string }[]>
  /** Problems with Steward's own data; a field is null if nothing is wrong. Only the first cluster gets this input. */
  ownData: Read<{ fullFolder: string | null; backupFailure: string | null; rolledBackAt: number | null }>
  /** The exceeded capacity limit, or null. Only the first cluster gets this input. */
  overload: Read<Overload | null>
  /** Scheduled changes that are waiting for a user or have failed. */
  plannedChanges: Read<readonly { id: number; state: string }[]>
  /**
   * Guests that a change has removed in order to restore them, and that are not restored yet. `run` is the change's
   * number.
   */
  removedGuests: Read<readonly RemovedGuest[]>
  /**
   * Nodes that a change is rebooting or shutting down. `run` is the change's number, and `since` is in Unix seconds.
   */
  stoppingNodes: Read<readonly { run: number; node: string; reboots: boolean; since: number }[]>
  /** Notifications that PVE has sent to Steward, without those about problems that Steward finds itself. */
  pveMessages: Read<readonly PveMessage[]>
}
export type InputName = keyof RuleInput

/** The inputs that Steward has without querying PVE. */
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

/** The rule inputs as they were read. Any of them may be missing, with a reason. */
export type RuleInputs = { [N in InputName]: RuleInput[N] | Missing }

export const isMissing = (part: object): part is Missing => 'reason' in part && 'message' in part
