import type { TranslatableMessage } from '@steward/contracts'
import { callTargetOf, disconnectRiskOf, isRiskyAct, withDigest, type Act } from '../acts.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import { awaitConfirmation } from './confirmation.ts'
import { assertShellNodeOnline } from './node-offline.ts'
import { isOutdatedDigest, RunReplaced, taskAppearsMs, wasNeverSent, type WriteResult } from './ports.ts'
import { explainPveError } from './reason.ts'
import { isCancelled, isCancelling, newIntent, tasksOf, wasSent, type StepRecord } from './record.ts'
import { commitStep, resumeRun } from './states.ts'
import {
  completeStep,
  type StepContext,
  failStep,
  saveProgress,
  skipUnneeded,
  type StepResult,
  undoDefinitionOf,
  verifyWhileWaiting,
} from './step-end.ts'
import { checkBeforeSending, prepareWrite } from './step-start.ts'
import { recordTargetAfterFailure, targetChangedReason } from './target-state.ts'
import { retryOfRefusal, type Retry } from './retry.ts'
import { stopsOneNode } from './safety-guards.ts'
import { transitionStep } from './step-transition.ts'

const verifySec = 20
const maxTries = 2
const pollIntervalMs = 1500
/** Most effects show within a moment, so the first checks follow each other more quickly. */
const firstPausesMs = [250, 500, 750]

/** Work that may take days is checked less and less often. */
const pauseMsOf = (waitSec: number, attempt: number): number =>
  waitSec > 86_400 ? Math.min(15_000, pollIntervalMs + attempt * 250) : pollIntervalMs

/**
 * Continues one step from its saved state: before the write, after the intent was saved, during the task, or after it.
 */
export async function advanceStep(context: StepContext): Promise<StepResult> {
  const { step, record, ports } = context
  const isFirstTry = record.state === 'waiting' && !wasSent(record)
  if (isFirstTry && (await step.isNeeded?.(ports.proof)) === false) return skipUnneeded(context)
  if (step.act === null) return prove(context)
  if (record.state !== 'doing') {
    const confirmation = await awaitConfirmation(context)
    if (confirmation) return confirmation
    const digest = await step.digest?.(ports.proof)
    const { act } = step
    const prepare = () => prepareWrite(context, act)
    // Two nodes that are checked at the same time would each count on the other. From its intent on, which follows
    // without a wait, the next check counts this node as stopping.
    const ready = await (stopsOneNode(step) ? ports.inTurn(prepare) : prepare())
    if (ready) return ready
    const ended = await sendOnce(context, withDigest(act, digest))
    if (ended) return ended
  } else {
    const ended = await unlessCutOff(context, pickUp(context, step.act))
    if (ended) return ended
  }
  return unlessCutOff(context, followTask(context))
}

/**
 * Fails the step if its node has cut itself off. The node will stay unreachable, and the user has to go to its console.
 */
async function unlessCutOff<Result>(context: StepContext, work: Promise<Result>): Promise<Result | StepResult> {
  const { step, record, ports } = context
  try {
    return await work
  } catch (error) {
    const sentAt = record.intent?.at
    const isOver = sentAt !== undefined && ports.now() - sentAt >= (step.waitSec ?? verifySec)
    const risk = disconnectRiskOf(step.act)
    if (!risk || !isOver || !(error instanceof PveUnreachable)) throw error
    return failStep(context, { says: risk.says, words: error.message, doubtful: true })
  }
}

/** Runs a step without a write: waits until its verification succeeds. */
async function prove(context: StepContext): Promise<StepResult> {
  const { run, record, ports } = context
  if (record.state !== 'doing') {
    if (isCancelled(run)) return { kind: 'cancelled' }
    await commitStep(context, { kind: 'watch', at: ports.now() })
    await resumeRun(run, ports)
  }
  return settle(context)
}

async function sendOnce(context: StepContext, act: Act): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  const previous = { ...record }
  const intent = newIntent(run, act, ports.now())
  await commitStep(context, { kind: 'intend', intent })
  await resumeRun(run, ports)
  const sent = await trySend(context, intent.act, previous)
  switch (sent.kind) {
    case 'task':
      await commitStep(context, { kind: 'task-started', upid: sent.upid })
      return null
    case 'done':
      await commitStep(context, { kind: 'answered', output: sent.words || null })
      return null
    case 'by-hand':
      await commitStep(context, { kind: 'handed-to-user' })
      return { kind: 'paused', pausedFor: 'person' }
    case 'refused':
      return refused(context, sent.words)
    case 'doubt':
      transitionStep(record, { kind: 'message', words: sent.words })
      return settleDoubt(context, { act, once: step.neverRepeat })
  }
}

/**
 * Whether the requested state exists despite a refusal, a failed task or a lost response, because someone else made it
 * or the failure came late. A state that existed before the write proves nothing, nor does a check that sees less than
 * what was requested.
 */
const isAsRequested = async ({ step, record, ports }: StepContext) =>
  !step.provenByTask && record.stood !== true && (await step.verify(ports.proof, record.before)) === null

/** If nothing could be sent, the step stays as it was. */
async function trySend(context: StepContext, act: Act, previous: StepRecord): Promise<WriteResult> {
  try {
    return await context.ports.send(context.run, act)
  } catch (error) {
    if (wasNeverSent(error)) await commitStep(context, { kind: 'not-sent', previous })
    throw error
  }
}

/** PVE also refuses to do what is already done (such as starting a running container), so the state is read. */
async function refused(context: StepContext, words: string): Promise<StepResult> {
  const { step, record, ports } = context
  transitionStep(record, { kind: 'message', words })
  // The digest did not match at the first try: the current state was made by others, and must neither count as done nor
  // be undone.
  if (record.tries === 1 && isOutdatedDigest(words)) {
    transitionStep(record, { kind: 'failure-examined', untouched: true })
    return failStep(context, { says: say('config.changed'), words, doubtful: false })
  }
  if (await isAsRequested(context)) return completeStep(context, 'done')
  // An error may also come after half of the work; if the former state can be checked, it is.
  const difference = await undoDefinitionOf(step)?.verify(ports.proof, record.before)
  transitionStep(record, { kind: 'failure-examined', untouched: !difference })
  await recordTargetAfterFailure(context)
  const end: TaskEndNow = { outcome: 'failed', words, warnings: 0 }
  const again = await sendAgain(context, end, retryOfRefusal(words))
  if (again) return again
  const says = step.explainFailure?.(end) ?? explainPveError({ words }, 'engine.refused').says
  if (!step.optional) return failStep(context, { says, words, doubtful: false })
  transitionStep(record, { kind: 'optional-failed', problem: says })
  return completeStep(context, 'done')
}

/** Repeats the step if the runbook has a reason for it; otherwise null. */
async function sendAgain(context: StepContext, end: TaskEndNow, fallback?: Retry): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  if (isCancelling(run)) return null
  const again = (await step.retry?.(end, ports.pve, record.before)) ?? fallback
  if (!again || record.tries > (again.times ?? 1)) return null
  await commitStep(context, { kind: 'resend-planned', retry: again, at: ports.now() })
  const text = again.afterSec > 0 ? `again-in-${again.afterSec}` : 'sent-again'
  await ports.note(run, { step: record.id, kind: 'state', text })
  if (run.leftOut) transitionStep(record, { kind: 'failure-examined', untouched: await isAsBefore(context) })
  if (!isCancelled(run)) await ports.sleep(again.afterSec * 1000)
  transitionStep(record, { kind: 'resend-due', retry: again })
  return advanceStep(context)
}

/** Resumes in the middle of a step, after a restart or a pause. */
async function pickUp(context: StepContext, act: Act): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  if (record.accepted) return null
  if (record.byHand) return waitForUser(context)
  // A run that waits for PVE comes here on every poll, which is not worth a log line.
  if (run.state === 'running') await ports.note(run, { step: record.id, kind: 'state', text: 'picked-up' })
  return settleDoubt(context, { act, once: step.neverRepeat })
}

const guardedAt = new WeakMap<StepRecord, number>()
const manualGuardSec = 30

/** The guard of a manual act may list all disks and guests. At every poll, that would keep a node busy for hours. */
function isGuardDue({ step, record, ports }: StepContext): boolean {
  if (step.act?.kind !== 'person') return isRiskyAct(step.act)
  if (!isRiskyAct(step.act) || ports.monotonic() - (guardedAt.get(record) ?? -Infinity) < manualGuardSec) return false
  guardedAt.set(record, ports.monotonic())
  return true
}

/** A user runs the command; the step continues when its effect shows. */
async function waitForUser(context: StepContext): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  if (isCancelling(run)) return { kind: 'cancelled' }
  const isDone = async () => (await step.verify(ports.proof, record.before)) === null
  if (!(await isDone())) {
    await assertShellNodeOnline(context)
    // The command may be on the page for hours. One that can break the cluster is withdrawn when its precondition no
    // longer holds.
    const refusal = isGuardDue(context) ? await step.guard?.(ports.pve) : null
    if (!refusal) return { kind: 'paused', pausedFor: 'person' }
    // The check takes a while, during which the command may have been run: then its precondition is no longer true.
    ports.forgetReads?.()
    if (!(await isDone())) return failStep(context, { says: refusal, words: null, doubtful: true })
  }
  await commitStep(context, { kind: 'effect-seen' })
  return null
}

/**
 * Finds out whether a write without a response took effect: first from PVE's tasks, then from the requested state. Only
 * if neither shows it, and a second write does no harm, is it sent again, once.
 */
async function settleDoubt(
  context: StepContext,
  { act, once }: { act: Act; once: TranslatableMessage | undefined },
): Promise<StepResult | null> {
  const { run, step, record, ports } = context
  const intent = record.intent
  if (act.kind === 'pve' && act.task !== null && intent !== null) {
    await ports.sleep(taskAppearsMs)
    const upid = await callJoiningNode(context, () => ports.findTask(intent, tasksOf(run)))
    if (typeof upid === 'object' && upid !== null) return failUnproven(context, upid)
    if (upid !== null && upid !== 'proven') {
      await commitStep(context, { kind: 'task-started', upid })
      await ports.note(run, { step: record.id, kind: 'task', text: upid })
      return null
    }
  }
  if (await isAsRequested(context)) {
    await commitStep(context, { kind: 'effect-seen' })
    return null
  }
  if (once || record.tries >= maxTries) {
    // No task can prove such a write, and the steps that follow find out what it has done.
    const isTaskless = act.kind !== 'pve' || act.task === null
    if (step.continuesAfterFailure && isTaskless && (await step.verify(ports.proof, record.before)) === null) {
      await commitStep(context, { kind: 'effect-seen' })
      return null
    }
    // A failed command may have had an effect, but its output can still say why it failed.
    const end: TaskEndNow = { outcome: 'failed', words: record.words ?? '', warnings: 0 }
    const reason = act.kind === 'shell' ? step.explainFailure?.(end) : null
    return failStep(context, { says: once ?? reason ?? say('engine.doubt'), words: record.words, doubtful: true })
  }
  const digest = await step.digest?.(ports.proof)
  const refusal =
    (await ports.replacedGuest(run, act)) ?? (await targetChangedReason(context)) ?? (await step.guard?.(ports.pve))
  if (refusal) return failStep(context, { says: refusal, words: record.words, doubtful: true })
  const held = checkBeforeSending(context, act)
  if (held?.kind === 'cancelled')
    return failStep(context, { says: say('engine.doubt'), words: record.words, doubtful: true })
  if (held) return held
  await ports.note(run, { step: record.id, kind: 'state', text: 'sent-again' })
  return sendOnce(context, withDigest(act, digest))
}

async function followTask(context: StepContext): Promise<StepResult> {
  const { run, step, record, ports } = context
  if (step.act?.kind === 'pve' && step.act.isDetached) return completeStep(context, 'done')
  // The run stays paused while PVE cannot be reached, without a log line for each poll.
  if (run.state === 'paused') await step.verify(ports.proof, record.before)
  await resumeRun(run, ports)
  if (record.upid !== null && record.end === null) {
    const stop = step.stopTask?.(record.upid) ?? null
    const mayStop = () => stop !== null && isCancelling(run) && ports.gate(run, stop) === null
    const end = await waitTask(context, record.upid, mayStop)
    if (end === 'proven') return completeStep(context, 'done')
    if (end === 'cancelled') return stopTask(context, record.upid, stop)
    if ('unproven' in end) return failUnproven(context, end)
    const ended = await endByLog(context, end)
    await commitStep(context, { kind: 'task-ended', end: ended })
    await ports.note(run, { step: record.id, kind: 'task', text: ended.words })
  }
  const end = record.end
  return end !== null && (end.outcome === 'failed' || end.outcome === 'lost')
    ? afterFailure(context, end)
    : settle(context)
}

/** Looks for a failure in the task's log. Without permission to read the log, the task's own status counts. */
async function endByLog({ step, record, ports }: StepContext, end: TaskEndNow): Promise<TaskEndNow> {
  if (!step.failedInLog || record.upid === null || end.outcome === 'failed' || end.outcome === 'lost') return end
  const log = await ports.proof.task.log(record.upid).catch(nothingIfRefused)
  const words = step.failedInLog(log)
  return words === null ? end : { outcome: 'failed', words, warnings: 0 }
}

function nothingIfRefused(error: unknown): readonly string[] {
  if (error instanceof ReadRefused) return []
  throw error
}

const waitTask = (context: StepContext, upid: string, mayStop: () => boolean) =>
  callJoiningNode(context, () => context.ports.waitTask(upid, mayStop, callTargetOf(context.step.act)))

/**
 * A node that joins a cluster refuses every password for a few seconds, and has another certificate and other accounts
 * before its task has ended: it can no longer be queried, so only the effect shows the result
 * (docs/dev/pve-behaviour.md §6.12). It is not contacted meanwhile, because it counts each refused sign-in.
 */
async function callJoiningNode<Answer>(context: StepContext, ask: () => Promise<Answer>) {
  const at = callTargetOf(context.step.act)
  try {
    return await ask()
  } catch (error) {
    if (at === null || !('stranger' in at) || !wasNeverSent(error) || error instanceof RunReplaced) throw error
    const unproven = await awaitEffect(context)
    return unproven ? { unproven } : ('proven' as const)
  }
}

/** A join passes from one stage to the next within seconds, unless its node has failed. */
const withoutProgressSec = 50

/**
 * Waits for the step's effect. Returns null when it shows, or the reason why it does not, once that reason has stayed
 * the same for too long.
 */
async function awaitEffect(context: StepContext): Promise<TranslatableMessage | null> {
  const { step, ports } = context
  const until = ports.monotonic() + (step.waitSec ?? verifySec)
  let last = { key: '', since: ports.monotonic() }
  for (;;) {
    const problem = await verifyWhileWaiting(context, until)
    if (problem === null) return null
    if (problem.key !== last.key) last = { key: problem.key, since: ports.monotonic() }
    if (ports.monotonic() >= Math.min(until, last.since + withoutProgressSec)) return problem
    await ports.sleep(pollIntervalMs)
  }
}

const failUnproven = (context: StepContext, { unproven }: { unproven: TranslatableMessage }): Promise<StepResult> =>
  failStep(context, { says: unproven, words: null, doubtful: true })

async function stopTask(context: StepContext, upid: string, act: Act | null): Promise<StepResult> {
  const { run, step, record, ports } = context
  if (act) await ports.send(run, act)
  const end = await ports.waitTask(upid, () => false, callTargetOf(step.act))
  transitionStep(record, { kind: 'task-stopped', end: end === 'cancelled' ? null : end })
  if (record.end?.outcome === 'ok' || record.end?.outcome === 'warnings') return settle(context)
  await recordTargetAfterFailure(context)
  // If nothing was changed, or nothing can be undone, there is no decision to make.
  const isClean = step.undo === 'nothing-to-undo' || (await isAsBefore(context))
  if (isClean) transitionStep(record, { kind: 'failure-examined', untouched: step.undo !== 'nothing-to-undo' })
  const failed = await failStep(context, { says: say('engine.cancelled-task'), words: record.words, doubtful: false })
  return isClean ? { kind: 'cancelled' } : failed
}

/** The task failed; whether the requested state exists anyway is read, not assumed. */
async function afterFailure(context: StepContext, end: TaskEndNow): Promise<StepResult> {
  const { step, record, ports } = context
  const at = callTargetOf(step.act)
  const { task } = at ? await ports.proof.at(at) : ports.proof
  const { upid } = record
  const lost = end.outcome === 'lost'
  // The node of a lost task may be off.
  const log = upid === null || lost ? [] : await task.log(upid).catch(nothingIfRefused)
  const known = upid === null ? undefined : task.knowledge?.(upid, log)
  const { says: explained, words } = explainPveError({ words: end.words, upid, log, known }, 'engine.task-failed')
  transitionStep(record, { kind: 'message', words })
  if (!step.isFinalFailure?.(words) && (await isAsRequested(context))) return completeStep(context, 'done')
  await recordTargetAfterFailure(context)
  const again = await sendAgain(context, end)
  if (again) return again
  const untouched = !lost && (step.atomic === true || (await isAsBefore(context)))
  transitionStep(record, { kind: 'failure-examined', untouched })
  const says = lost
    ? say('engine.task-lost')
    : (step.explainFailure?.({ ...end, words }, upid === null ? undefined : log) ??
      step.explainFailure?.(end) ??
      explained)
  return failStep(context, { says, words, doubtful: lost })
}

/** Whether a failure has left everything as it was. The user then has nothing to decide. */
async function isAsBefore({ step, record, ports }: StepContext): Promise<boolean> {
  if (step.isUnchanged) return step.isUnchanged(ports.proof)
  const back = undoDefinitionOf(step)
  return back !== null && (await back.verify(ports.proof, record.before)) === null
}

/** Polls the result until it is as requested, or the timeout is reached. */
async function settle(context: StepContext): Promise<StepResult> {
  const { run, step, record, ports } = context
  const until = ports.monotonic() + (step.waitSec ?? verifySec)
  for (let attempt = 0; ; attempt += 1) {
    const problem = await verifyWhileWaiting(context, until)
    if (step.progress) await saveProgress(context, problem && step.progress())
    if (problem === null) return completeStep(context, 'done')
    await assertShellNodeOnline(context)
    // PVE can be reached again: a run that was paused for it now waits for something else.
    await resumeRun(run, ports)
    if (isCancelling(run) && step.act === null) {
      transitionStep(record, { kind: 'watch-cancelled', at: ports.now() })
      return { kind: 'cancelled' }
    }
    const abortReason = (await step.abortReason?.(ports.proof)) ?? null
    const isOver = ports.monotonic() >= until
    if (abortReason || (isOver && !step.optional)) {
      await recordTargetAfterFailure(context)
      return failStep(context, { says: abortReason ?? problem, words: null, doubtful: false })
    }
    if (isOver) {
      transitionStep(record, { kind: 'optional-failed', problem })
      return completeStep(context, 'done')
    }
    await ports.sleep(firstPausesMs[attempt] ?? pauseMsOf(step.waitSec ?? verifySec, attempt))
  }
}
