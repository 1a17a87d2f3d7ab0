import type { Cancelling } from '@steward/contracts'
import type { Runbook } from '../define-runbook.ts'
import { withSafetyChecks } from '../effects/guards.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { noteLeft } from './affected-guests.ts'
import { stopIfOffline } from './node-offline.ts'
import { ReadRefused, Overtaken, PveAway, TicketGone, type Ports } from './ports.ts'
import { isOver, knownTo, mayHaveChanged, wasSent, type RunRecord, type StepRecord } from './record.ts'
import { end, enter, pause, recordOf } from './states.ts'
import { doStep } from './step.ts'
import { close, type StepResult } from './step-end.ts'
import { isLasting, releaseTemporary, wasStopping } from './temporary.ts'
import { undoRun } from './undo.ts'

/**
 * Continues a run as far as possible: to its end, to a pause, or to a decision by a person. Safe to call again: a run
 * that still waits for the same thing is not changed, and one that needs a person does nothing before the decision.
 */
export async function advance(run: RunRecord, book: Runbook, ports: Ports): Promise<void> {
  if (isOver(run) || run.state === 'needs-attention') return
  try {
    await goOn(run, book, ports)
  } catch (error) {
    await pauseFor(run, error, ports)
  }
}

async function goOn(run: RunRecord, book: Runbook, ports: Ports): Promise<void> {
  const steps = withSafetyChecks(book.steps(run.input, run.facts, knownTo(run)), run)
  try {
    await (run.undoing ? undoRun(run, steps, ports) : goThrough(run, steps, ports))
  } catch (error) {
    const node = error instanceof PveAway ? error.node : null
    if (node !== null && (await stopIfOffline(run, steps, { node, ports }))) return noteLeft(run, steps, ports)
    if (isWait(error)) throw error
    run.problem = problemOf(error)
    if (await releaseTemporary(run, steps, ports)) throw error
  }
  await noteLeft(run, steps, ports)
}

async function goThrough(run: RunRecord, steps: readonly Step[], ports: Ports): Promise<void> {
  if (run.problem && wasStopping(run, steps)) {
    const isOpen = (record: StepRecord) => ['doing', 'failed'].includes(record.state) && mayHaveChanged(record)
    return conclude({
      run,
      steps,
      result: { kind: 'failed', says: run.problem, doubtful: run.steps.some(isOpen) },
      ports,
    })
  }
  /** The failure of the first branch; the other branches continue. */
  let failure: Failure | null = null
  const broken = new Set<string>()
  for (const step of steps) {
    const record = recordOf(run, step.id)
    if (record.state === 'done' || record.state === 'skipped') continue
    if (step.branch !== undefined && broken.has(step.branch)) continue
    const doing = { run, step, record, ports }
    const isNeedless = step.reverts !== undefined && recordOf(run, step.reverts).state === 'skipped'
    const result = failureIn(step, record) ?? (await (isNeedless ? close(doing, 'skipped') : doStep(doing)))
    if (result.kind === 'go-on') continue
    if (result.kind !== 'failed' || step.branch === undefined) return conclude({ run, steps, result, ports })
    failure ??= result
    broken.add(step.branch)
  }
  if (failure) return conclude({ run, steps, result: failure, ports })
  await end(run, 'succeeded', ports)
}

type Failure = Extract<StepResult, { kind: 'failed' }>

/** After a restart of the process, a failed branch stays failed until a person decides. */
const failureIn = ({ branch }: Step, { state, problem }: StepRecord): Failure | null =>
  branch !== undefined && state === 'failed' && problem ? { kind: 'failed', says: problem, doubtful: false } : null

type Conclusion = {
  run: RunRecord
  steps: readonly Step[]
  result: Exclude<StepResult, { kind: 'go-on' }>
  ports: Ports
}

async function conclude({ run, steps, result, ports }: Conclusion): Promise<void> {
  if (result.kind === 'paused') return pause(run, result.pausedFor, ports)
  if (result.kind === 'failed') run.problem = result.says
  if (!(await releaseTemporary(run, steps, ports))) return
  if (result.kind === 'cancelled') return endCancelled(run, steps, ports)
  const toTakeBack = steps.filter(
    (step) => isLasting(step) && step.undo !== 'nothing-to-undo' && mayHaveChanged(recordOf(run, step.id)),
  )
  if (toTakeBack.length === 0 && !result.doubtful) return end(run, 'failed', ports)
  const harmless = toTakeBack.every((step) => typeof step.undo === 'object' && 'act' in step.undo && step.undo.harmless)
  if (harmless && toTakeBack.length > 0 && !result.doubtful) {
    run.undoing = true
    await ports.save(run)
    return undoRun(run, steps, ports)
  }
  await enter(run, 'needs-attention', ports)
}

/**
 * A guest that was created but lacks its settings is neither the requested nor the former state: a person completes or
 * removes it. Harmless steps are undone at once.
 */
async function endCancelled(run: RunRecord, steps: readonly Step[], ports: Ports): Promise<void> {
  const made = steps.filter(({ id, undo }) => removes(undo) && mayHaveChanged(recordOf(run, id)))
  const isWhole = steps.every(({ id, act }) => act === null || ['done', 'skipped'].includes(recordOf(run, id).state))
  if (made.length === 0 || isWhole) return end(run, 'cancelled', ports)
  run.cancelling = false
  if (made.every(({ undo }) => removes(undo)?.harmless)) {
    run.undoing = true
    await ports.save(run)
    return undoRun(run, steps, ports)
  }
  const name = made.find(({ createsGuest: makes }) => makes)?.createsGuest?.name
  run.problem = name === undefined ? say('engine.cancelled-half') : say('engine.cancelled-made', { name })
  await enter(run, 'needs-attention', ports)
}

/** The effect of cancelling an active run, shown before it is confirmed. */
export function effectOfCancelling(run: RunRecord, steps: readonly Step[]): Cancelling {
  const now = steps.find(({ id }) => recordOf(run, id).state === 'doing')
  const isOpen = ({ id }: Step) => !['done', 'skipped'].includes(recordOf(run, id).state)
  const isWhole = steps.every((step) => step.act === null || step === now || !isOpen(step))
  const made = steps.filter(({ id, undo }) => removes(undo) && (id === now?.id || mayHaveChanged(recordOf(run, id))))
  const undos = made.flatMap(({ undo }) => removes(undo) ?? [])
  const isLeft = undos.length === 0 || isWhole
  return {
    ends: !now ? null : now.act === null ? 'waiting' : now.stopTask ? 'task' : null,
    made: isLeft ? 'keeps' : undos.every(({ harmless }) => harmless) ? 'removes' : 'asks',
    says: isLeft ? null : (undos[0]?.says ?? null),
  }
}

const removes = (undo: Step['undo']) => (typeof undo === 'object' && 'act' in undo && undo.untilDone ? undo : null)

const isWait = (error: unknown) => error instanceof Overtaken || error instanceof PveAway || error instanceof TicketGone
const wordsOf = (error: unknown) => (error instanceof Error ? error.message : String(error))
const problemOf = (error: unknown) =>
  say(error instanceof ReadRefused ? 'engine.look-refused' : 'engine.broken', { words: wordsOf(error) })

/** The error says what the run waits for; an unknown one needs a person, with everything known saved. */
async function pauseFor(run: RunRecord, error: unknown, ports: Ports): Promise<void> {
  if (error instanceof Overtaken) return
  if (error instanceof PveAway) return pause(run, 'pve', ports)
  if (error instanceof TicketGone) return pause(run, 'sign-in', ports)
  const record = run.steps.find((step) => step.state === 'doing')
  if (record) record.words = wordsOf(error)
  run.problem = problemOf(error)
  await enter(run, run.steps.some(wasSent) ? 'needs-attention' : 'failed', ports)
  if (run.state === 'failed') run.endedAt = ports.now()
  await ports.save(run)
}
