import type {
  ChangedSince,
  PausedFor,
  RunbookId,
  RunState,
  TranslatableMessage,
  StartWindow,
  StepState,
} from '@steward/contracts'
import { resolveActRefs, callTargetOf, type Act } from '../acts.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import type { SettingsByLabel } from '../step.ts'
import { isSecret, type Json, type OutputLookup, type OutputName, type StepOutputs } from '../text.ts'

/** A write that is about to be sent. It is saved first, so that after a crash its task is found and not repeated. */
export type WriteIntent = Readonly<{ act: Act; at: number; user: string }>

/** The undo of a step. Like the step's own write, it is saved before it is sent. */
export type SentUndo = Readonly<{
  intent: WriteIntent
  /** Its task; null if it starts none, or while none is known. */
  upid: string | null
  /** The user runs the command, and Steward waits for the former state. */
  byHand: boolean
}>

/** The saved progress of one step. Only `transitionStep` changes it. These keys are stored, so they keep their names. */
export type StepRecord = Readonly<{
  id: string
  /** A step keeps its state while it is being undone; see `back`. */
  state: StepState
  /** Copied from the step, so that the run's state can be changed without the runbook. */
  always?: true
  startedAt: number | null
  endedAt: number | null
  /** Shown beside the step: why it failed or was kept, what it waits for, or a remark on its success. */
  problem: TranslatableMessage | null
  /** PVE's own message, or the output of a shell command. */
  words: string | null

  // Before the write

  /** The step was skipped because its `isNeeded` was false, not because it was already done. */
  unneeded?: true
  /** The user has answered the step's `confirmation`. A retry asks again. */
  confirmed?: true
  /** The result of the step's `capture`: the former state, to which an undo returns. */
  before: Json
  /** `verify` already succeeded before the write, so it proves nothing after a failure. */
  stood?: boolean
  /** The step's `targetState` when this run last touched it; null if the target did not exist, absent if unknown. */
  stake?: string | null

  // The latest try

  /** Saved before the write is sent, so it does not prove that the write was sent. */
  intent: WriteIntent | null
  /** How often the write was sent, or about to be, since the user last started or retried the run. */
  tries: number
  /**
   * The write has arrived: PVE accepted it, or its task or effect was found. If a step is `doing` and neither this nor
   * `byHand` is set, a restart has to find out whether its write was sent.
   */
  accepted: boolean
  /** The user runs the command, and Steward waits for its effect. */
  byHand: boolean
  /** The task that the write has started. */
  upid: string | null
  /** How that task ended. */
  end: TaskEndNow | null
  /** This try certainly changed nothing: PVE refused it, or its failed task left nothing behind. */
  untouched: boolean
  /** A try before the user's last retry may have changed something. `mayHaveChanged` covers all tries. */
  changed: boolean
  /** When the write is sent again (Unix seconds), while the step waits to retry. */
  againAt?: number

  // The result

  /**
   * The step was completed, and has not been undone since: it was verified, found already done, or passed over as
   * `optional`. Unlike `state`, this still shows once the step is `kept` or `undo-failed`.
   */
  proven: boolean
  /** The step counts as `done` without having succeeded, because it is `optional` or `continuesAfterFailure`. */
  unanswered?: boolean
  /** Values for later steps, such as a new VMID. */
  outputs: Readonly<StepOutputs>
  /** The settings right after the step, to detect later edits before an undo. Only for an undo with `overwrites`. */
  left?: SettingsByLabel

  // The undo

  /** The undo in progress: set from just before it is sent until it has succeeded or failed. See `undoStep`. */
  back: SentUndo | null
  /** The `back` of a successful undo, kept to attribute the resulting settings version to a user. */
  undoneBy?: SentUndo
  /**
   * A check forbade the undo of a `done` step before anything was sent. The step is `undo-failed`, but its result
   * stands, so it is `done` again when the user retries, undoes or gives up.
   */
  undoRefused?: true
}>

/**
 * Whose credentials send a run's writes; `RunRecord.user` is the name. A token has the permissions that PVE gives it.
 */
export type RunActor =
  | { kind: 'user' }
  | {
      kind: 'token'
      /** Steward only lets a `power` token start, reboot and shut down guests, and a `restore-test` token handle copies. */
      scope: 'power' | 'restore-test' | 'all'
      /** The user on whose behalf the token acts. They may decide about the run as if it were their own. */
      owner?: string
      /** The nodes on which it may use SSH access. Only a schedule that root@pam has confirmed has any. */
      sshNodes?: readonly string[]
    }

/** The states in which a run stops: it has ended, or it waits for a decision. */
export type StopState = Exclude<RunState, 'running' | 'paused'>

/** The state of a run. Only `transition` changes these fields. */
export type RunStatus = {
  state: RunState
  pausedFor: PausedFor | null
  /** Why the run has stopped, or is stopping. */
  problem: TranslatableMessage | null
  /** The user has asked to cancel; see `isCancelling`. */
  cancelling: boolean
  /** The parent run was cancelled. This child run does not start, but finishes if it has already written. */
  leftOut?: boolean
  /** The run goes backwards, at the user's request or as an automatic rollback. A retry turns it forwards again. */
  undoing: boolean
  /** Later edits that the undo would overwrite. The run waits for a decision about them. */
  since?: readonly ChangedSince[] | null
  /** Later edits that the user has agreed to overwrite. Absent unless a user has asked for the undo. */
  agreed?: readonly ChangedSince[] | null
  /** The state that the run takes once its `always` steps are done. Set while they run after an early stop. */
  outcome?: StopState | null
  endedAt: number | null
  /** The user or token whose credentials send the writes. */
  user: string
  actor: RunActor
}

/** A saved run: everything that is needed to continue after the process was killed at any point. */
export type RunRecord = Readonly<RunStatus> & {
  id: number
  cluster: string
  runbook: RunbookId
  input: Json
  /** The runbook's readings. */
  facts: Json
  /** The version of `facts`; see `Runbook.stored`. */
  readingsVersion: number
  /** The IP address from which the run was started, or last retried, undone or taken over. */
  address: string
  /** The same user's account in each other cluster that the run uses. */
  elsewhere: Readonly<Record<string, string>>
  /** The idempotency key of the request that started the run. */
  key: string
  /** Names the guests that a stopped run has left removed or off. */
  left?: TranslatableMessage | null
  /** Unused volumes that a failed step has left behind. */
  litter?: readonly { node: string; volid: string }[]
  startedAt: number
  parent: number | null
  /** The run that this one continues. */
  continues?: number
  /** Why child runs were not started, by their position in the batch. */
  refusals?: Readonly<Record<number, TranslatableMessage>>
  /** Nodes whose shell commands the plan said would be sent over SSH. */
  viaSsh: readonly string[]
  /** Keys of the checks that the user has overridden, if any. */
  overrides?: readonly string[]
  /** Only for runs that come from a schedule. */
  planned?: ScheduledStart
  /** The guests that it has written to, by VMID. Absent in runs that earlier releases have stored. */
  guests?: Readonly<Record<string, SeenGuest>>
  steps: readonly StepRecord[]
}

/** What identifies a guest, and when it was read. `config` has the lines of `guestIdentitySettings`, as JSON. */
export type SeenGuest = { kind: 'qemu' | 'lxc'; name: string | null; config: string; at: number }

export type ScheduledStart = StartWindow & {
  /** When the user scheduled the change, and the hash of the plan that they confirmed. */
  at: number
  hash: string
  /** False for the preview of a schedule that has not fired, and for a run that was cancelled before its time. */
  hasBegun: boolean
  /** The run that this one cleans up after. */
  follows?: number
  /** The recurring schedule that has created the run. */
  schedule?: number
}

/** True for a scheduled change that has not started. */
export const isScheduled = ({ planned }: Pick<RunRecord, 'planned'>): boolean => planned?.hasBegun === false

/** The status of a run that has just been created. */
export const initialStatus = (user: string, actor: RunActor): RunStatus => ({
  state: 'running',
  pausedFor: null,
  problem: null,
  cancelling: false,
  undoing: false,
  endedAt: null,
  user,
  actor,
})

export const newStepRecord = (id: string): StepRecord => ({
  id,
  state: 'waiting',
  before: null,
  intent: null,
  accepted: false,
  byHand: false,
  upid: null,
  outputs: {},
  end: null,
  untouched: false,
  tries: 0,
  changed: false,
  proven: false,
  back: null,
  startedAt: null,
  endedAt: null,
  problem: null,
  words: null,
})

const finalStates = new Set<RunState>(['succeeded', 'failed', 'partly', 'cancelled', 'undone', 'given-up'])
export const hasRunEnded = (run: Pick<RunRecord, 'state'>): boolean => finalStates.has(run.state)

/** Pauses that end soon or by themselves, so the run keeps its locks. */
const pausesWithLocks = new Set<PausedFor | null>(['pve', 'freeze', 'confirmation'])

/**
 * True while the run holds its locks. A run that waits for its user holds none: the user may never return, and
 * everything is checked again before the next write.
 */
export const isActive = (run: Pick<RunRecord, 'state' | 'pausedFor'>): boolean =>
  run.state === 'running' || (run.state === 'paused' && pausesWithLocks.has(run.pausedFor))

export const isStepFinished = ({ state }: Pick<StepRecord, 'state'>): boolean => state === 'done' || state === 'skipped'

/** True if the step's write may have reached PVE: a try is counted before it is sent. */
export const wasSent = (step: StepRecord): boolean => step.tries > 0 || step.changed

/** True unless all tries are known to have changed nothing. It stays true once the step is undone. */
export const mayHaveChanged = (step: StepRecord): boolean => step.changed || (step.tries > 0 && !step.untouched)

/** True if the user has cancelled the run, unless its `always` steps are running, which a cancel does not stop. */
export const isCancelling = (run: Pick<RunRecord, 'cancelling' | 'outcome'>): boolean => run.cancelling && !run.outcome

/** True if no further write may be sent. A child run that has written goes on, because half a guest is of no use. */
export const isCancelled = (run: Pick<RunRecord, 'cancelling' | 'outcome' | 'leftOut' | 'steps'>): boolean =>
  isCancelling(run) || (run.leftOut === true && !run.outcome && !run.steps.some(mayHaveChanged))

export const hasChangesToUndo = (run: RunRecord): boolean =>
  run.steps.some((step) => mayHaveChanged(step) && step.state !== 'undone' && step.state !== 'kept')

/** The step that the run is working on, or takes next. */
export function currentStep({ steps }: RunRecord): StepRecord | null {
  const first = steps.find((step) => !isStepFinished(step))
  // The run has gone past a failed branch, whose remaining steps still wait.
  return (first?.state === 'failed' ? steps[steps.findLastIndex(isStepFinished) + 1] : first) ?? null
}

/** The step whose confirmation the run is waiting for. */
export const stepAwaitingConfirmation = (run: RunRecord): StepRecord | null =>
  run.pausedFor === 'confirmation' ? currentStep(run) : null

const outputIn = <Name extends OutputName>(run: Pick<RunRecord, 'steps'>, of: string, name: Name) =>
  run.steps.find((step) => step.id === of)?.outputs[name]

/** Looks up the outputs that the run's steps have produced so far. */
export const outputLookupFor =
  (run: Pick<RunRecord, 'steps'>): OutputLookup =>
  ({ output, of, usual }) => {
    const value = outputIn(run, of, output) ?? usual
    if (value === undefined) throw new TypeError(`step ${of} has not produced its ${output} yet`)
    return value
  }

/** Replaces references to known outputs with their values. Secrets remain references. */
export const resolveKnownOutputs = <Some extends Act>(run: Pick<RunRecord, 'steps'>, act: Some): Some =>
  resolveActRefs(act, (ref) => {
    const value = isSecret(ref) ? undefined : (outputIn(run, ref.of, ref.output) ?? ref.usual)
    return value === undefined ? null : String(value)
  })

export const newIntent = (run: RunRecord, act: Act, at: number): WriteIntent => ({
  act: resolveKnownOutputs(run, act),
  at,
  user: senderOf(run, act),
})

/** The account under which PVE will list the write's task. */
function senderOf({ user, elsewhere }: RunRecord, act: Act): string {
  const at = callTargetOf(act)
  if (at && 'stranger' in at) return at.stranger.user
  if (at && 'cluster' in at) return elsewhere[at.cluster] ?? user
  return act.kind === 'pve' && act.asRoot ? 'root@pam' : user
}

/** The tasks that the run's writes and undos are known to have started. */
export const tasksOf = ({ steps }: RunRecord): string[] =>
  steps.flatMap(({ upid, back, undoneBy }) => [upid, back?.upid, undoneBy?.upid].flatMap((task) => task ?? []))
