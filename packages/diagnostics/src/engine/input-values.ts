import type { Knowledge } from '@steward/causes'
import type { GuestCause, UpsGap, UpsStatus } from '@steward/contracts'
import type { ConfigValues, PendingRow, ZfsDamage, ZfsPool } from '@steward/pve-format'
import type { DiskHistory } from '@steward/verdicts/disks'
import type { FirewallConfig } from '@steward/verdicts/firewall'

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
  /** For a silent agent: the VM's counters show that no system has started in it. */
  lacksSystem?: boolean | undefined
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
/** PVE's error when it has reached no majority of Ceph's monitors. */
export type CephFailure = { error: string }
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
  /** What is damaged; only known with SSH access. */
  damage?: readonly ZfsDamage[] | undefined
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
/** The kernel's last message about a port's link. `bridge` has logged it, and says the same when the port leaves it. */
export type LinkEvent = { at: number; hasCarrier: boolean; speedMbit: number | null; bridge: string | null }
/** VMs of a node that were started up to `until` run another QEMU than the installed one. */
export type ReplacedQemu = { until: number; version: string }
/** The installed package at the last reading, and the one before it. */
export type QemuPackage = { version: string; readAt: number; replaced: ReplacedQemu | null }
export type NodeJournal = {
  /** Those of the last day. */
  events: readonly JournalEvent[]
  /** The relevant messages at the end of the previous boot; none if the journal lacks them. Null for an old boot. */
  lastBoot: { bootedAt: number; before: readonly JournalMessage[] } | null
  /** By network card, when a repair last turned off its offloading. */
  offloadingOffAt?: ReadonlyMap<string, number>
  /** By port. */
  links?: ReadonlyMap<string, LinkEvent>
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
export type User = {
  userid: string
  enable?: number | undefined
  expire?: number | undefined
  tokens?: readonly { tokenid: string; expire?: number | undefined }[] | undefined
}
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
  /** When nodes were off or rebooting in the last day. `to` is null until the node is back. */
  nodeAbsences?: readonly { node: string; from: number; to: number | null }[]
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
  /** By node. */
  qemuPackages?: ReadonlyMap<string, QemuPackage>
  /** By VMID: when its guest agent last answered. */
  agentAnsweredAt?: ReadonlyMap<string, number>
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

/** A cluster's UPS. Times are Unix seconds. */
export type UpsFacts = {
  name: string
  host: string
  failure: UpsStatus['failure']
  wornSince: number | null
  gap: { reason: UpsGap; since: number } | null
  isAutomatic: boolean
  /** Why the automatic shutdown would not work. */
  obstacle: { reason: 'token' | 'permission' | 'plan'; detail: string } | null
  /** Lasts until the mains have been back for a moment. */
  outage: {
    since: number
    isOnBattery: boolean
    isRehearsal: boolean
    shutdownInMin: number | null
    runtimeMin: number | null
  } | null
  /** Set if the slowest shutdown would outlast the charged battery; `unknown` unless it is charged. */
  shortfall: { batteryMin: number; shutdownMin: number } | 'unknown' | null
  /** The automatic shutdown that is stopping everything, or keeps it off. */
  shuttingDownBy: number | null
}
