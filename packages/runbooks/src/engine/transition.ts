import type { ChangedSince, PausedFor, TranslatableMessage } from '@steward/contracts'
import {
  stepAwaitingConfirmation,
  isStepFinished,
  mayHaveChanged,
  type RunActor,
  type RunRecord,
  type RunStatus,
  type StopState,
} from './record.ts'
import { transitionStep } from './step-transition.ts'

/** Events from the engine and the server. */
type EngineEvent =
  | { kind: 'resume' }
  | { kind: 'pause'; reason: PausedFor }
  /** Records why the run is about to stop. It is saved before any clean-up, so that a restart goes on stopping. */
  | { kind: 'problem'; problem: TranslatableMessage | null }
  /** An undo would overwrite these later edits. */
  | { kind: 'conflict'; edits: readonly ChangedSince[] }
  /** The run undoes itself without asking. */
  | { kind: 'roll-back' }
  /** A cancel has left something half done, so the user has to decide after all. */
  | { kind: 'cancel-failed'; problem: TranslatableMessage }
  /** The run will stop in `state` after its `always` steps. */
  | { kind: 'defer-stop'; state: StopState }
  | { kind: 'stop'; state: StopState; at: number }
  | { kind: 'parent-cancelled' }
  /** What a stopped run was meant to achieve has come about without it, so its remaining steps are skipped. */
  | { kind: 'goal-reached'; at: number }
  /** Another run takes over the subject. */
  | { kind: 'replace'; problem: TranslatableMessage; at: number }

/** Decisions of a user. The caller has checked that they are allowed in the run's state. */
type DecisionEvent =
  | { kind: 'confirm' }
  | { kind: 'cancel' }
  | { kind: 'retry' }
  /** `overwrite`: also overwrite the later edits that the user was shown. */
  | { kind: 'undo'; overwrite?: boolean }
  | { kind: 'give-up'; at: number }
  | { kind: 'take-over'; user: string; actor: RunActor }

export type RunEvent = EngineEvent | DecisionEvent

/** Applies an event to a run, in place. This is the only function that changes a run's state; the caller saves it. */
export function transition(run: RunRecord, event: RunEvent): void {
  const status = statusAfter(run, event)
  updateSteps(run, event)
  Object.assign(run, status)
}

const running = { state: 'running', pausedFor: null } as const

function statusAfter(run: RunRecord, event: RunEvent): Partial<RunStatus> {
  switch (event.kind) {
    case 'resume':
      return running
    case 'pause':
      return { state: 'paused', pausedFor: event.reason }
    case 'problem':
      return { problem: event.problem }
    case 'conflict':
      return { since: event.edits }
    case 'roll-back':
      return { undoing: true, cancelling: false }
    case 'cancel-failed':
      return { cancelling: false, problem: event.problem }
    case 'defer-stop':
      return { outcome: event.state }
    case 'stop':
      return stopped(event.state, event.state === 'needs-attention' ? run.endedAt : event.at)
    case 'parent-cancelled':
      return { leftOut: true }
    case 'replace':
      return { ...stopped('cancelled', event.at), problem: event.problem }
    case 'confirm':
      return {}
    case 'cancel':
      return { cancelling: true }
    case 'goal-reached':
    case 'retry':
      return { ...running, problem: null, cancelling: false, undoing: false, leftOut: false }
    case 'undo': {
      const agreed = event.overwrite ? (run.since ?? null) : null
      return {
        ...running,
        cancelling: false,
        undoing: true,
        since: null,
        agreed,
        ...(isOnlyUndoFailed(run) && { problem: null }),
      }
    }
    case 'give-up':
      // A successful run whose undo was abandoned before it changed anything is still a successful run.
      return isUndoUnsent(run)
        ? { state: 'succeeded', undoing: false, since: null, problem: null }
        : { ...stopped('given-up', event.at), since: null }
    case 'take-over':
      return { user: event.user, actor: event.actor }
  }
}

/** The run itself had succeeded, so its problem is that of an earlier undo. */
const isOnlyUndoFailed = ({ undoing, endedAt, steps }: RunRecord): boolean =>
  undoing && endedAt !== null && steps.every((step) => step.proven || step.state === 'undone' || isStepFinished(step))

const isUndoUnsent = ({ since, steps }: RunRecord): boolean =>
  (Boolean(since) || steps.some((step) => step.undoRefused)) &&
  steps.every((step) => step.undoRefused ?? isStepFinished(step))

const stopped = (state: StopState, endedAt: number | null): Partial<RunStatus> => ({
  state,
  pausedFor: null,
  outcome: null,
  endedAt,
})

function updateSteps(run: RunRecord, event: RunEvent): void {
  if (['retry', 'undo', 'give-up', 'goal-reached'].includes(event.kind))
    for (const step of run.steps) transitionStep(step, { kind: 'forget-forbidden-undo' })
  if (event.kind === 'retry') resetForRetry(run)
  if (event.kind === 'goal-reached' || event.kind === 'replace')
    for (const step of run.steps) transitionStep(step, event)
  if (event.kind === 'confirm') {
    const step = stepAwaitingConfirmation(run)
    if (step) transitionStep(step, event)
  }
}

function resetForRetry(run: RunRecord): void {
  delete run.left
  delete run.litter
  Reflect.deleteProperty(run, 'agreed')
  for (const step of run.steps) transitionStep(step, { kind: 'undo-abandoned' })
  repeatReads(run)
  const repeatsWork = run.steps.some((step) => !step.always && !isStepFinished(step))
  for (const step of run.steps) transitionStep(step, { kind: 'retry', repeatsWork })
}

/** Repeats the read-only steps right before the failed one. Their outputs, such as a free VMID, may be its cause. */
function repeatReads({ steps }: RunRecord): void {
  const failed = steps.findIndex((step) => step.state === 'failed')
  if (failed < 0) return
  const hasChanged = steps.slice(failed, failed + 1).some(mayHaveChanged)
  for (const step of steps.slice(0, failed).toReversed()) {
    if (step.intent !== null || step.state !== 'done') return
    // After a partial write a digest is outdated, but a VMID still belongs to the incomplete guest.
    if (hasChanged && step.outputs.digest === undefined) return
    transitionStep(step, { kind: 'read-again' })
  }
}
