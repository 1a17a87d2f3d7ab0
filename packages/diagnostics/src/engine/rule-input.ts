import type { Knowledge } from '@steward/causes'
import type {
  GuestCause,
  GuestRow,
  GuestUpdateOutcome,
  NodeRow,
  PageCheck,
  PveMessage,
  QuorumStatus,
  GuestWithoutMetrics,
  NodeWithoutMetrics,
  SaveFailure,
  StorageRow,
  TaskRow,
  SettingsCopy,
} from '@steward/contracts'
import type {
  BackupJob,
  Certificate,
  ConfigValues,
  HaResource,
  LostDisks,
  NodeDisk,
  NodeDns,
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
import type { DiskHistory, DiskLayout } from '@steward/verdicts/disks'
import type { FirewallConfig } from '@steward/verdicts/firewall'
import type { TileReport } from '../helpers/tile-reports.ts'

/** Re-exports the types of PVE's replies, so that rules can import them together with their inputs. */
export type * from '@steward/pve-format'

/** Why an input is missing. The runner reports the rule as "not checked", never as "fine". */
export type MissingInput = {
  reason: 'not-read-yet' | 'no-right' | 'read-failed' | 'not-in-this-version'
  message: string
}
/** An input with the time of its reading (Unix seconds) and the call that returned it. */
export type InputReading<T> = { value: T; readAt: number; call: string }

/** An input that is read per node or guest. Each entry has its own read time, or its own reason for being missing. */
export type KeyedReadings<T> = {
  read: ReadonlyMap<string, InputReading<T>>
  missing: ReadonlyMap<string, MissingInput>
}

/** A guest's configuration from PVE's file (all values are strings), with pending changes. */
export type GuestConfig = {
  values: ConfigValues
  pending: readonly PendingRow[]
}
export type GuestAgentStatus = {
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
export type PvestatdStatus = { node: string; runs: boolean; waitsFor: readonly string[] }
/** A backup that Proxmox Backup Server has verified and found to be damaged. */
export type BrokenBackup = { volid: string; vmid: number | null; takenAt: number | null }
/** The time of each guest's newest backup on one storage that can be restored (Unix seconds). */
export type NewestBackups = readonly {
  vmid: number
  takenAt: number
  /**
   * Marks a further entry, for the unprotected backups of a former guest with this VMID. `prunable`: those of the current
   * guest's type, which PVE prunes together with its own.
   */
  former?: { unprotected: number; prunable: number; isUnsure: boolean }
  /** Marks a further entry, for the backups with one key that the storage does not have. */
  missingKey?: { fingerprint: string; count: number }
}[]
/** `error` is the task's status, and `line` the line of its log that explains one guest's failure. */
export type FailedBackupTask = {
  upid: string
  node: string
  error: string | null
  line: string | null
  /** Further lines, if the cause does not follow from `line` alone. */
  excerpt?: readonly string[] | undefined
  storage?: string | null
}
/** What was looked up for a guest after its start had failed. */
export type StartFacts = Pick<Knowledge, 'exists' | 'changedSettings' | 'gpuDevices'> & { readAt?: number }
/** A guest whose newest backup in a job, or outside its jobs (`job` is null), is not a good one. */
export type BackupFailure = {
  vmid: string
  job: string | null
  /** `aborted`: the task failed before it reached the guest. */
  cause: 'failed' | 'aborted' | 'damaged' | 'missing'
  /** The first failure in a row. */
  since: number
  /** When the last attempt began, or was due. */
  at: number
  task: FailedBackupTask | null
}
/** A pool with the output of `zpool status`, if that could be read. */
export type ZfsPoolStatus = ZfsPool & {
  /** The error summary from ZFS, such as "No known data errors". */
  errors?: string | undefined
  /** Its last scrub or resilver, as a sentence. */
  scan?: string | undefined
  /**
   * The pool's devices. `errors` is the sum of a device's read, write and checksum errors. ZFS names a missing
   * disk by a number; `formerPath` is where it was.
   */
  devices?: readonly { name: string; formerPath?: string | undefined; state: string; errors: number }[] | undefined
}
/** A line of a journal, without host and process ID. `text` is untrusted. */
export type JournalMessage = { at: number; program: string; text: string }
/** The newest message about one fault of one device or guest. `times`: when it was logged, a minute apart or more. */
export type JournalEvent = JournalMessage & {
  cause: string
  values: Readonly<Record<string, string | number>>
  times: readonly number[]
}
export type NodeJournal = {
  /** Those of the last day. */
  events: readonly JournalEvent[]
  /** The relevant messages at the end of the previous boot; none if the journal lacks them. Null for an old boot. */
  lastBoot: { bootedAt: number; before: readonly JournalMessage[] } | null
  /** By network card, when a repair last turned off its offloading. */
  offloadingOffAt?: ReadonlyMap<string, number>
  /** When lines were last skipped, because there were too many. */
  skippedAt: number | null
  /** Where the next reading continues. */
  cursor: string | null
}
export type FirewallReading = {
  config: FirewallConfig
  /** The guest has no rules, so nothing else was read. */
  isPartial?: true
  /** Where Steward requests a guest's web page, and from which address; null if that is not known. */
  page?: { url: string; address: string; port: number; source: string | null }
}
export type Vnet = { vnet: string; zone?: string | undefined; vlanaware?: number | undefined }
export type User = { userid: string; enable?: number | undefined; expire?: number | undefined }
/** When Steward first observed each current state (Unix seconds). Saved across restarts. */
export type ObservedSince = {
  lockSince: ReadonlyMap<string, number>
  /**
   * By node: a loss of quorum while HA's watchdog was armed, with the guests that ran and the change that came before.
   * `wasRunning`: the node still answered Steward. `bootedAt` is set once it has been reset.
   */
  isolations?: ReadonlyMap<
    string,
    { since: number; wasRunning: boolean; run: number | null; guests: readonly string[]; bootedAt: number | null }
  >
  /** Since when each node has not responded to Steward although the cluster sees it. Not saved. */
  silentSince?: ReadonlyMap<string, number>
  /**
   * Keyed by `vmid:state`. The key `vmid:new` gives the time at which a guest appeared, as long as it has never run.
   * `vmid:memory-raised` gives the time of the last change of its memory, if that was an increase.
   */
  stateSince: ReadonlyMap<string, number>
  /**
   * Guests that Steward saw go from running to stopped. Not saved, because anything may have happened while Steward was
   * down.
   */
  wentOff: ReadonlySet<string>
  /** By `node/serial number`. */
  disks?: ReadonlyMap<string, DiskHistory>
  /** By `node/pool`: its last complete scrub, or else the earliest time since which it is known to have had none. */
  unscrubbedSince?: ReadonlyMap<string, number>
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
export type CapacityOverload = { of: 'clusters' | 'guests' | 'heap'; value: number; max: number }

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

/** Why a guest's web page is down with this status, as far as Steward's token can see. */
export type PageDiagnosis = { status: number | null; startedAt: number; isRunning: boolean; cause: GuestCause | null }

/** All inputs that a rule can request. The first lists are the live cluster state; the rest are read only for rules. */
export type RuleInput = {
  guests: InputReading<readonly GuestWithoutMetrics[]>
  nodes: InputReading<readonly NodeWithoutMetrics[]>
  /**
   * The guest and node lists including usage metrics. A rule that needs these runs after every poll, and other rules
   * only after a change.
   */
  guestUsage: InputReading<readonly GuestRow[]>
  nodeUsage: InputReading<readonly NodeRow[]>
  storages: InputReading<readonly StorageRow[]>
  tasks: InputReading<readonly TaskRow[]>
  quorum: InputReading<QuorumStatus>
  ha: InputReading<readonly PveHaRow[]>
  haResources: InputReading<readonly HaResource[]>
  clusterNodes: InputReading<readonly PveConfigNode[]>
  backupJobs: InputReading<readonly BackupJob[]>
  backupResults: InputReading<{
    failures: readonly BackupFailure[]
    /** Failed tasks that belong to no guest or job, newest first. */
    aborted: readonly (FailedBackupTask & { at: number })[]
    /** By node: where a job without a storage writes. */
    defaultStorages: ReadonlyMap<string, string | undefined>
  }>
  notBackedUp: InputReading<readonly NotBackedUp[]>
  storageConfig: InputReading<readonly StorageConfig[]>
  /** Removed storages that guests still refer to. */
  goneStorages: InputReading<readonly string[]>
  /** The Ceph status; null if Ceph is not installed. */
  ceph: InputReading<CephStatus | null>
  clusterOptions: InputReading<Readonly<Record<string, unknown>>>
  vnets: InputReading<readonly Vnet[]>
  users: InputReading<readonly User[]>
  /** Names of removed nodes that are online and still have this cluster's configuration. */
  strangers: InputReading<readonly string[]>
  guestConfigs: KeyedReadings<GuestConfig>
  snapshots: KeyedReadings<readonly Snapshot[]>
  firewall: InputReading<FirewallReading>
  nodeFirewalls: KeyedReadings<FirewallReading>
  guestFirewalls: KeyedReadings<FirewallReading>
  agents: KeyedReadings<GuestAgentStatus>
  /** Backups that failed verification, by storage. Only Proxmox Backup Server verifies backups. */
  brokenBackups: KeyedReadings<readonly BrokenBackup[]>
  /** Keyed by storage name for a shared storage, and otherwise by `node/storage`. */
  newestBackups: KeyedReadings<NewestBackups>
  /** Whether a VM's QEMU process responds. Only checked if the VM's usage metrics suggest that it is frozen. */
  qemuAnswers: KeyedReadings<boolean>
  /** The current content of each cloud-init drive, and the content that PVE would write now. */
  cloudInit: KeyedReadings<readonly PendingRow[]>
  /** What is known about why a node's usage metrics have stopped updating. */
  pvestatd: InputReading<readonly PvestatdStatus[]>
  nodeStatus: KeyedReadings<PveNodeStatus>
  nodeServices: KeyedReadings<readonly Service[]>
  nodeDisks: KeyedReadings<
    readonly (NodeDisk & Partial<Record<'celsius' | 'badSectors' | 'powerOnHours', number | null>>)[]
  >
  nodeLayout: KeyedReadings<DiskLayout>
  nodeZfs: KeyedReadings<readonly ZfsPoolStatus[]>
  nodeThinPools: KeyedReadings<readonly ThinPool[]>
  nodeNetwork: KeyedReadings<NodeNetwork>
  nodeDns: KeyedReadings<NodeDns>
  nodeHosts: KeyedReadings<{ data: string }>
  nodeCertificates: KeyedReadings<readonly Certificate[]>
  nodePackages: KeyedReadings<readonly Package[]>
  nodeRepositories: KeyedReadings<Repositories>
  nodeSubscription: KeyedReadings<Subscription>
  nodeJournals: KeyedReadings<NodeJournal>
  nodeTime: KeyedReadings<NodeTime>
  nodeReplication: KeyedReadings<readonly ReplicationJob[]>
  /** The logs of failed tasks by UPID, and by VMID what was looked up after a failed start. */
  failedTasks: InputReading<{ logs: ReadonlyMap<string, readonly string[]>; starts: ReadonlyMap<string, StartFacts> }>
  observed: InputReading<ObservedSince>
  /** Steward's failing notification targets. They belong to no cluster, so only the first cluster gets this input. */
  failingTargets: InputReading<readonly FailingTarget[]>
  /** Releases of Steward that are newer than the running one; only read if the check is enabled. */
  newerVersions: InputReading<readonly string[]>
  /** What an update of Steward has left to do, and the nodes that have missed a change of SSH access. */
  unfinishedSetup: InputReading<{
    updateTasks: readonly string[]
    sshNodes: Readonly<Record<'install' | 'remove' | 'outdated', readonly string[]>>
  }>
  /** The DNS servers of Steward's own host, which resolve the names of web pages. */
  resolvers: InputReading<readonly string[]>
  /** By VMID. */
  pageDiagnoses: InputReading<ReadonlyMap<string, PageDiagnosis>>
  tileReports: InputReading<readonly TileReport[]>
  /** URLs on boards that are no guest's own page. `isOff`: a guest of the tile does not run. */
  tilePages: InputReading<readonly { tile: string; name: string; url: string; check: PageCheck; isOff: boolean }[]>
  /** `reinstalledAt` is set until the node is rebuilt. `failure`: of saving its settings. */
  installations: InputReading<
    readonly {
      node: string
      isMember: boolean
      isReadable: boolean
      reinstalledAt: number | null
      lostDisks?: readonly LostDisks[] | undefined
      failure: SaveFailure | null
    }[]
  >
  /** Shared tablets that were locked because their key was copied. Only the first cluster gets this input. */
  lockedDevices: InputReading<readonly { id: string; name: string }[]>
  /** Of the node on which Steward runs. */
  settingsCopy: InputReading<{ node: string; state: SettingsCopy['state'] } | null>
  /** Problems with Steward's own data; a field is null if nothing is wrong. Only the first cluster gets this input. */
  ownData: InputReading<{ fullFolder: string | null; backupFailure: string | null; rolledBackAt: number | null }>
  /** The exceeded capacity limit, or null. Only the first cluster gets this input. */
  overload: InputReading<CapacityOverload | null>
  /** Scheduled changes that are waiting for a user or have failed. `share`: the access that one was to end. */
  plannedChanges: InputReading<readonly { id: number; state: string; share?: { holder: string; path: string } }[]>
  /** Recurring schedules whose last time has failed, or that have stopped without a user pausing them. */
  schedules: InputReading<
    readonly { id: number; action: string; target: string; state: 'failed' | 'stopped'; reason: string }[]
  >
  /** Guests whose last update went wrong, and guests with security fixes waiting. The texts come from guests. */
  guestUpdates: InputReading<{
    failed: readonly {
      vmid: number
      run: number
      outcome: GuestUpdateOutcome
      reason: string
      broken: string
      packages: string
      /** The broken service's own error, or else the end of the installation's log. */
      log: string
      cause?: 'reboot' | 'migration' | 'undecided'
      causeNode?: string
      isAttended?: boolean
    }[]
    leftBackups?: readonly { vmid: number; volid: string }[]
    securityFixes: readonly { vmid: number; since: number; count: number; packages: string }[]
  }>
  /** Guests whose last conclusive restore test has failed, and the VMIDs of copies that no test is using. */
  restoreTests: InputReading<{
    failed: readonly { vmid: number; run: number; volume: string; reason: string }[]
    leftovers: readonly number[]
  }>
  /**
   * Guests that a change has removed in order to restore them, and that are not restored yet. `run` is the change's
   * number.
   */
  removedGuests: InputReading<readonly RemovedGuest[]>
  /**
   * Nodes that a change is rebooting or shutting down. `run` is the change's number, and `since` is in Unix seconds.
   */
  stoppingNodes: InputReading<readonly { run: number; node: string; reboots: boolean; since: number }[]> & {
    /** The last shutdown that a run has sent to each node, also after that run has ended. */
    shutdowns?: readonly { run: number; node: string; user: string; since: number }[]
  }
  /** By VMID, the stored disk settings of guests on offline nodes, which PVE cannot read. */
  storedDisks: InputReading<ReadonlyMap<string, GuestConfig['values']>>
  /** A running change that restarts corosync on all nodes, and the time of its last restart. */
  corosyncRestart: InputReading<{ run: number; at: number } | null>
  /** Steward's last write to a node's network or to corosync. */
  networkChange: InputReading<{ run: number; node: string | null; at: number } | null>
  /** Notifications that PVE has sent to Steward, without those about problems that Steward finds itself. */
  pveMessages: InputReading<readonly PveMessage[]>
}
export type InputName = keyof RuleInput

/** The inputs that Steward has without querying PVE. */
export type InternalRuleInput = Pick<
  RuleInput,
  | 'failingTargets'
  | 'newerVersions'
  | 'unfinishedSetup'
  | 'resolvers'
  | 'pageDiagnoses'
  | 'tilePages'
  | 'tileReports'
  | 'installations'
  | 'lockedDevices'
  | 'ownData'
  | 'settingsCopy'
  | 'overload'
  | 'plannedChanges'
  | 'schedules'
  | 'restoreTests'
  | 'guestUpdates'
  | 'removedGuests'
  | 'stoppingNodes'
  | 'corosyncRestart'
  | 'networkChange'
  | 'pveMessages'
>

/** The rule inputs as they were read. Any of them may be missing, with a reason. */
export type RuleInputs = { [N in InputName]: RuleInput[N] | MissingInput }

export const isMissingInput = (part: object): part is MissingInput => 'reason' in part && 'message' in part
