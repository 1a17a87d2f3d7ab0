import type { AttachmentLosses } from '@steward/verdicts/attachments'
import type {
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
import type { LocalizedText } from '@steward/messages'
import type {
  BackupJob,
  Certificate,
  HaResource,
  LostDisks,
  NodeDisk,
  NodeDns,
  NodeLink,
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
} from '@steward/pve-format'
import type { DiskLayout } from '@steward/verdicts/disks'
import type { TileReport } from '../helpers/tile-reports.ts'
import type {
  BackupFailure,
  BrokenBackup,
  CapacityOverload,
  CephFailure,
  CephStatus,
  FailedBackupTask,
  FailingTarget,
  FirewallReading,
  GuestAgentStatus,
  GuestConfig,
  NewestBackups,
  NodeJournal,
  ObservedSince,
  PageDiagnosis,
  PvestatdStatus,
  RemovedGuest,
  ReplacedQemu,
  StartFacts,
  User,
  Vnet,
  ZfsPoolStatus,
  UpsFacts,
} from './input-values.ts'

/** Re-exports the types of PVE's replies, so that rules can import them together with their inputs. */
export type * from '@steward/pve-format'
export type * from './input-values.ts'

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
    /** The VMIDs of the guests for which a task has made a backup, whether or not that still exists. */
    backedUp: ReadonlySet<string>
  }>
  notBackedUp: InputReading<readonly NotBackedUp[]>
  storageConfig: InputReading<readonly StorageConfig[]>
  /** Removed storages that guests still refer to. */
  goneStorages: InputReading<readonly string[]>
  /** The Ceph status; null if Ceph is not installed. */
  ceph: InputReading<CephStatus | CephFailure | null>
  clusterOptions: InputReading<Readonly<Record<string, unknown>>>
  vnets: InputReading<readonly Vnet[]>
  users: InputReading<readonly User[]>
  /** Names of removed nodes that are online and still have this cluster's configuration. */
  runningGhosts: InputReading<readonly string[]>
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
  /** What the running VMs say about their QEMU, which leaves out the package's revision. */
  nodeQemu: KeyedReadings<ReplacedQemu | null>
  /** Null without SSH access. */
  nodeAttachments: KeyedReadings<AttachmentLosses | null>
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
  /** By node: the ports in its newest system report. */
  nodeLinks: InputReading<ReadonlyMap<string, { links: readonly NodeLink[]; readAt: number }>>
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
  /** null without a UPS. */
  ups: InputReading<UpsFacts | null>
  /** Of the node on which Steward runs. */
  settingsCopy: InputReading<{ node: string; state: SettingsCopy['state'] } | null>
  /** Problems with Steward's own data; a field is null if nothing is wrong. Only the first cluster gets this input. */
  ownData: InputReading<{ fullFolder: string | null; backupFailure: string | null; rolledBackAt: number | null }>
  /** The exceeded capacity limit, or null. Only the first cluster gets this input. */
  overload: InputReading<CapacityOverload | null>
  /** Scheduled changes that are waiting for a user or have failed. `share`: the access that one was to end. */
  plannedChanges: InputReading<
    readonly {
      id: number
      state: string
      title: LocalizedText
      share?: { holder: string; path: string }
    }[]
  >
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
      /** Absent for an update of packages. */
      application?: string
      reason: string
      broken: string
      packages: string
      cause?: 'reboot' | 'migration' | 'undecided'
      causeNode?: string
      isAttended?: boolean
    }[]
    /** Without those that an update has broken, or is changing. */
    failingApplications?: readonly {
      vmid: number
      application: string
      service: string
      state: 'unhealthy' | 'restarting' | 'exited'
    }[]
    leftBackups?: readonly { vmid: number; volid: string }[]
    /** One time for each guest whose automatic rollback an update of Steward has turned off. */
    rollbacksWithdrawnAt?: readonly number[]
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
   * `isClusterShutdown`: the change shuts down everything, and lists all its nodes until they and their guests are back.
   */
  stoppingNodes: InputReading<
    readonly { run: number; node: string; reboots: boolean; since: number; isClusterShutdown?: true }[]
  > & {
    /** The last shutdown that a run has sent to each node, also after that run has ended. */
    shutdowns?: readonly { run: number; node: string; user: string; since: number }[]
    /** When the last of these reboots or shutdowns ended. */
    endedAt?: number | undefined
    /** A shutdown of everything that could not bring everything back, and waits for a decision. */
    incomplete?: { guests: readonly string[]; since: number } | undefined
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
  | 'nodeLinks'
  | 'tilePages'
  | 'tileReports'
  | 'installations'
  | 'lockedDevices'
  | 'ups'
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
