import type { CancelOutcome } from '@steward/contracts'
import type { AutomaticRollback, Runbook } from '../define-runbook.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { withSafetyChecks } from './safety-guards.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { recordAffectedGuests } from './affected-guests.ts'
import { isCleanedUp, runAlwaysSteps } from './always.ts'
import { stopIfOffline } from './node-offline.ts'
import { RunReplaced, TicketExpired, type EnginePorts } from './ports.ts'
import {
  isCancelled,
  isStepFinished,
  hasRunEnded,
  outputLookupFor,
  mayHaveChanged,
  wasSent,
  type RunRecord,
  type StepRecord,
} from './record.ts'
import { pauseRun, stepRecordOf, stopRun, stopRunNow } from './states.ts'
import { advanceStep } from './step.ts'
import { completeStep, type StepResult } from './step-end.ts'
import { outlastsRun, undoTemporarySteps, wasStopping } from './temporary.ts'
import { transition } from './transition.ts'
import { undoRun } from './undo.ts'
import { transitionStep } from './step-transition.ts'

type Running = {
  run: RunRecord
  steps: readonly Step[]
  build: () => Step[]
  rollback: AutomaticRollback | null
  ports: EnginePorts
}

/**
 * Continues a run as far as possible: to its end, to a pause, or to a decision by the user. Safe to call again: a run
 * that still waits for the same thing is not changed.
 *
 * There is no separate recovery after a crash: the server calls this with each running or paused run as it was last
 * saved. It continues with its `always` steps if `outcome` is set, with its undo if `undoing` is, and otherwise
 * forwards. Wherever PVE cannot be reached or a sign-in is missing, `handleError` pauses it until the next call.
 */
export async function advanceRun(run: RunRecord, book: Runbook, ports: EnginePorts): Promise<void> {
  if (hasRunEnded(run) || run.state === 'needs-attention') return
  try {
    const build = () => withSafetyChecks(book.steps(run.input, run.facts, outputLookupFor(run)), run)
    const steps = build()
    for (const { id, always } of steps) if (always) transitionStep(stepRecordOf(run, id), { kind: 'runs-always' })
    const running = { run, steps, build, rollback: book.automaticRollback?.(run.input, run.facts) ?? null, ports }
    if (!run.outcome) await stopOnError(running, () => (run.undoing ? undoRun(run, steps, ports) : runSteps(running)))
    const { outcome } = run
    if (outcome)
      await stopOnError(running, () =>
        runAlwaysSteps(run, run.steps.some(({ outputs }) => outputs.node) ? build() : steps, { outcome, ports }),
      )
    await recordAffectedGuests(run, steps, ports)
  } catch (error) {
    await handleError(run, error, ports)
  }
}

/** Stops the run in an orderly way if `work` throws. Errors that only mean "wait" are passed on. */
async function stopOnError({ run, steps, ports }: Running, work: () => Promise<void>): Promise<void> {
  try {
    await work()
  } catch (error) {
    const node = error instanceof PveUnreachable ? error.node : null
    if (node !== null && (await stopIfOffline(run, steps, { node, ports }))) return
    if (isWait(error)) throw error
    transition(run, { kind: 'problem', problem: problemOf(error) })
    if (await undoTemporarySteps(run, steps, ports)) await stopRun(run, recordError(run, error), ports)
  }
}

async function runSteps(running: Running): Promise<void> {
  const { run, steps, ports } = running
  if (run.problem && wasStopping(run, steps)) {
    const isOpen = (record: StepRecord) => ['doing', 'failed'].includes(record.state) && mayHaveChanged(record)
    return conclude(running, { kind: 'failed', says: run.problem, doubtful: run.steps.some(isOpen) })
  }
  /** The failure of the first branch; the other branches continue. */
  let failure: Failure | null = null
  const broken = new Set<string>()
  for (const step of steps) {
    const record = stepRecordOf(run, step.id)
    if (isStepFinished(record)) continue
    // The failure decides first whether to roll back; `always` steps come after that.
    if (step.always && failure) break
    if (step.branch !== undefined && broken.has(step.branch)) continue
    const context = { run, steps, step, record, ports }
    const isNeedless = step.reverts !== undefined && stepRecordOf(run, step.reverts).state === 'skipped'
    const result =
      failureIn(run, step, record) ?? (await (isNeedless ? completeStep(context, 'skipped') : advanceStep(context)))
    if (result.kind === 'go-on' && step.outputs?.node) return runSteps({ ...running, steps: running.build() })
    if (result.kind === 'go-on') continue
    if (result.kind !== 'failed' || step.branch === undefined) return conclude(running, result)
    failure ??= result
    broken.add(step.branch)
  }
  if (failure) return conclude(running, failure)
  await stopRun(run, 'succeeded', ports)
}

type Failure = Extract<StepResult, { kind: 'failed' }>

/**
 * After a restart of the process, a failed step stays failed until a user decides. Whether the failure was in doubt is not
 * saved, so it counts as such unless the step is known to have changed nothing.
 */
function failureIn(run: RunRecord, { branch }: Step, record: StepRecord): Failure | null {
  if (record.state !== 'failed' || !record.problem || (branch === undefined && isCancelled(run))) return null
  return { kind: 'failed', says: record.problem, doubtful: branch === undefined && mayHaveChanged(record) }
}

/** Decides what follows a step that did not succeed. */
async function conclude(running: Running, result: Exclude<StepResult, { kind: 'go-on' }>): Promise<void> {
  const { run, steps, ports } = running
  if (result.kind === 'paused') return pauseRun(run, result.pausedFor, ports)
  if (result.kind === 'failed') transition(run, { kind: 'problem', problem: result.says })
  if (!(await undoTemporarySteps(run, steps, ports))) return
  if (result.kind === 'cancelled') return endCancelled(running)
  const isCleanUpFailed = run.steps.some(({ always, state }) => always && state === 'failed')
  if (result.doubtful || isCleanUpFailed) return stopRun(run, 'needs-attention', ports)
  const toUndo = steps.filter(
    (step) =>
      outlastsRun(step, steps) &&
      !isCleanedUp(step, steps) &&
      step.undo !== 'nothing-to-undo' &&
      mayHaveChanged(stepRecordOf(run, step.id)),
  )
  const failed = steps.find(({ id }) => stepRecordOf(run, id).state === 'failed')
  const ending = failed?.endsAs?.(result.says)
  if (toUndo.length === 0) return stopRun(run, ending ?? 'failed', ports)
  if (ending && toUndo.every(({ undo }) => typeof undo === 'object' && 'notPossible' in undo))
    return stopRun(run, ending, ports)
  const isHarmless = toUndo.every(({ undo }) => typeof undo === 'object' && 'act' in undo && undo.harmless)
  return isHarmless || isRollbackDue(running) ? rollBack(running) : stopRun(run, 'needs-attention', ports)
}

function isRollbackDue({ run, rollback, ports }: Running): boolean {
  if (!rollback) return false
  const firstWriteAt = Math.min(...run.steps.flatMap(({ intent }) => intent?.at ?? []))
  const failed = run.steps.filter(({ state }) => state === 'failed')
  const isTriggered = failed.length > 0 && failed.every(({ id }) => rollback.onFailureOf.includes(id))
  return isTriggered && ports.now() - firstWriteAt <= rollback.withinSec
}

async function rollBack({ run, steps, ports }: Running): Promise<void> {
  transition(run, { kind: 'roll-back' })
  await ports.save(run)
  await undoRun(run, steps, ports)
}

/**
 * A guest that was created but lacks its settings is neither the requested nor the former state, so the user decides
 * whether to complete or remove it. Harmless steps are undone at once.
 */
async function endCancelled(running: Running): Promise<void> {
  const { run, steps, ports } = running
  const made = creating(steps).filter(({ id }) => mayHaveChanged(stepRecordOf(run, id)))
  const isWhole = steps.every(({ id, act, always }) => act === null || always || isStepFinished(stepRecordOf(run, id)))
  if (made.length === 0 || isWhole) return stopRun(run, 'cancelled', ports)
  if (made.every(({ undo }) => removes(undo)?.harmless)) return rollBack(running)
  const name = made.find(({ createsGuest }) => createsGuest)?.createsGuest?.name
  const problem = name === undefined ? say('engine.cancelled-half') : say('engine.cancelled-made', { name })
  transition(run, { kind: 'cancel-failed', problem })
  await stopRun(run, 'needs-attention', ports)
}

/** The steps that create something which would remain after a cancel. */
const creating = (steps: readonly Step[]): Step[] =>
  steps.filter((step) => removes(step.undo) && !isCleanedUp(step, steps))

/** The effect of cancelling an active run, shown before it is confirmed. */
export function effectOfCancelling(run: RunRecord, steps: readonly Step[]): CancelOutcome {
  const now = steps.find(({ id }) => stepRecordOf(run, id).state === 'doing')
  const isOpen = ({ id }: Step) => !isStepFinished(stepRecordOf(run, id))
  const isWhole = steps.every((step) => step.act === null || step.always || step === now || !isOpen(step))
  const made = creating(steps).filter(({ id }) => id === now?.id || mayHaveChanged(stepRecordOf(run, id)))
  const undos = made.flatMap(({ undo }) => removes(undo) ?? [])
  const isLeft = undos.length === 0 || isWhole
  return {
    ends: !now ? null : now.act === null ? 'waiting' : now.stopTask ? 'task' : null,
    made: isLeft ? 'keeps' : undos.every(({ harmless }) => harmless) ? 'removes' : 'asks',
    says: isLeft ? null : (undos[0]?.says ?? null),
  }
}

const removes = (undo: Step['undo']) => (typeof undo === 'object' && 'act' in undo && undo.untilDone ? undo : null)

const isWait = (error: unknown) =>
  error instanceof RunReplaced || error instanceof PveUnreachable || error instanceof TicketExpired
const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
const problemOf = (error: unknown) =>
  say(error instanceof ReadRefused ? 'engine.look-refused' : 'engine.broken', { words: messageOf(error) })

/** Saves an unexpected error with the current step, and returns the state in which it leaves the run. */
function recordError(run: RunRecord, error: unknown): 'needs-attention' | 'failed' {
  const record = run.steps.find((step) => step.state === 'doing')
  if (record) transitionStep(record, { kind: 'message', words: messageOf(error) })
  transition(run, { kind: 'problem', problem: problemOf(error) })
  return run.steps.some(wasSent) ? 'needs-attention' : 'failed'
}

/** Pauses the run if the error says what to wait for, and stops it otherwise. */
async function handleError(run: RunRecord, error: unknown, ports: EnginePorts): Promise<void> {
  if (error instanceof RunReplaced) return
  if (error instanceof PveUnreachable) return pauseRun(run, 'pve', ports)
  if (error instanceof TicketExpired) return pauseRun(run, 'sign-in', ports)
  await stopRunNow(run, recordError(run, error), ports)
}
