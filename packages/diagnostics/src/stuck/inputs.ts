import type { QuorumStatus, GuestWithoutMetrics, NodeWithoutMetrics, StorageRow, TaskRow } from '@steward/contracts'
import type { PveHaRow, MissingInput, InputReading } from '../engine/rule-input.ts'

/** A task that PVE has just confirmed as running (`source=active`: the node checks process id and start time). */
export type ActiveTask = {
  upid: string
  type: string
  id: string
  user: string
  startedAt: number
  lastLine: string | null
}
/** A guest's `status/current`. The QMP fields are missing if QEMU does not respond. */
export type GuestCurrentStatus = { status: string; qmpstatus: string | null; qemuAnswers: boolean; lock: string | null }

/** A process that has locked the guest's lock file, as reported by its node. */
export type LockHolder = { pid: number; command: string }

/** The inputs for diagnosing a stuck guest, read at one moment. A missing input is reported, never guessed. */
export type StuckInputs = {
  now: number
  guest: GuestWithoutMetrics
  node: NodeWithoutMetrics | null
  quorum: QuorumStatus
  ha: { service: PveHaRow | null; manager: PveHaRow | null } | MissingInput
  activeTasks: InputReading<readonly ActiveTask[]> | MissingInput
  /**
   * Whether the user may see other users' tasks on this node (Sys.Audit there). If not, a missing task proves nothing.
   */
  seesAllTasks: boolean
  current: InputReading<GuestCurrentStatus> | MissingInput
  config: InputReading<Readonly<Record<string, string>>> | MissingInput
  agent: InputReading<{ answers: boolean; message: string | null }> | MissingInput
  /** The storages of the guest's disks, as its node sees them. */
  storages: readonly StorageRow[]
  /** Tasks of this guest in the cluster's list. */
  recent: readonly TaskRow[]
  /** Tasks listed as running on other nodes: a migration or clone there also holds locks. */
  elsewhere: readonly TaskRow[]
  /** Whether the user may see other users' tasks on every node (Sys.Audit on the root path). */
  seesElsewhere: boolean
  /** The cluster members that are not responding. */
  awayNodes: readonly string[]
  /** Since when the config lock has been observed; null without a lock. */
  lockSince: number | null
  /** The processes that hold the guest's lock file; null if unknown, because this can only be read over SSH. */
  lockHolders: InputReading<readonly LockHolder[]> | null
}

export type StuckCheckName = 'quorum' | 'ha' | 'task' | 'lock' | 'run-state' | 'agent' | 'storage'
export type StuckCheckResult = {
  name: StuckCheckName
  state: 'fine' | 'held' | 'cause' | 'not-checked' | 'not-needed' | 'not-in-use'
  /** Selects the message, whose key is `stuck:<name>-<say>`. */
  say: string
  params: Readonly<Record<string, string | number>>
  evidence: string | null
  readAt: number | null
}

export type StuckVerdict =
  | 'not-stuck'
  | 'no-quorum'
  | 'node-away'
  | 'task-unconfirmed'
  | 'shutting-down'
  | 'waiting-shutdown'
  | 'guest-ignores-request'
  | 'held-by-task'
  | 'left-over-lock'
  | 'half-made'
  | 'hibernated'
  | 'mounted-container'
  | 'storage-hangs'
  | 'storage-full'
  | 'io-error'
  | 'cleanup-after-stop'
  | 'qemu-frozen'
  | 'ha-waits'
  | 'ha-error'
  | 'crashed'
  | 'paused'
  | 'lock-file-held'
  | 'held-by-process'
  | 'cannot-tell'

export type StuckDiagnosis = {
  verdict: StuckVerdict
  params: Readonly<Record<string, string | number>>
  stations: readonly StuckCheckResult[]
  /** The missing inputs, for the keys `stuck:missing-<key>`. If any is missing, a lock is never declared left over. */
  missing: readonly string[]
  /** How to fix it: the name of a guide, or of a guided run if there is one. */
  fix: string | null
}
