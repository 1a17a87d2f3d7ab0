import type { QuorumStatus, SteadyGuest, SteadyNode, StorageRow, TaskRow } from '@steward/contracts'
import type { PveHaRow, Missing, Read } from '../engine/rule-input.ts'

/** A task that PVE has just confirmed as running (`source=active`: the node checks process id and start time). */
export type ActiveTask = {
  upid: string
  type: string
  id: string
  user: string
  startedAt: number
  lastLine: string | null
}
/** `status/current`. The QMP fields are missing if QEMU itself does not answer. */
export type Current = { status: string; qmpstatus: string | null; qemuAnswers: boolean; lock: string | null }

/** A process that has locked the guest's lock file, as reported by its node. */
export type LockHolder = { pid: number; command: string }

/** All input for the answer, read for one guest at one moment. Missing input is reported, never guessed. */
export type StuckInputs = {
  now: number
  guest: SteadyGuest
  node: SteadyNode | null
  quorum: QuorumStatus
  ha: { service: PveHaRow | null; manager: PveHaRow | null } | Missing
  activeTasks: Read<readonly ActiveTask[]> | Missing
  /**
   * The user may see the tasks of other users on this node (Sys.Audit there). Otherwise a missing task proves nothing.
   */
  seesAllTasks: boolean
  current: Read<Current> | Missing
  config: Read<Readonly<Record<string, string>>> | Missing
  agent: Read<{ answers: boolean; message: string | null }> | Missing
  /** The storages of its disks, as its node sees them. */
  storages: readonly StorageRow[]
  /** Tasks of this guest in the cluster's list. */
  recent: readonly TaskRow[]
  /** Tasks listed as running on other nodes: a migration or clone there also holds locks. */
  elsewhere: readonly TaskRow[]
  /** The user may see the tasks of other users on every node (Sys.Audit on the root path). */
  seesElsewhere: boolean
  /** Members that do not answer now. */
  awayNodes: readonly string[]
  /** Since when the config lock has been observed; null without a lock. */
  lockSince: number | null
  /** null: not known, because only a shell of the node can read it. */
  lockHolders: Read<readonly LockHolder[]> | null
}

export type StationName = 'quorum' | 'ha' | 'task' | 'lock' | 'run-state' | 'agent' | 'storage'
export type Station = {
  name: StationName
  state: 'fine' | 'held' | 'cause' | 'not-checked' | 'not-needed' | 'not-in-use'
  /** Key of its sentence: `stuck:<name>-<say>`. */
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
  | 'paused'
  | 'lock-file-held'
  | 'held-by-process'
  | 'cannot-tell'

export type StuckAnswer = {
  verdict: StuckVerdict
  params: Readonly<Record<string, string | number>>
  stations: readonly Station[]
  /** Input that is missing, as keys `stuck:missing-<key>`; if there is any, a lock is never called left over. */
  missing: readonly string[]
  /** A guide, or a guided run if there is one. */
  fix: string | null
}
