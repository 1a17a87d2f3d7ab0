import type { TranslatableMessage } from '@steward/contracts'
import { callTargetOf, disconnectRiskOf, isRiskyAct, withDigest, type Act } from '../acts.ts'
import type { TaskEndNow } from '../pve-reader.ts'
import { PveUnreachable, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import { awaitConfirmation } from './confirmation.ts'
import { assertShellNodeOnline } from './node-offline.ts'
import { RunReplaced, taskAppearsMs, wasNeverSent, type EnginePorts, type WriteResult } from './ports.ts'
import { explainPveError } from './reason.ts'
import { updateStep, isCancelled, isCancelling, newIntent, wasSent, type RunRecord, type StepRecord } from './record.ts'
import { resumeRun } from './states.ts'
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

const verifySec = 20
const maxTries = 2
const betweenLooksMs = 1500
/** Most effects show within a moment, so the first checks follow each other more quickly. */
const firstPausesMs = [250, 500, 750]

/** Work that may take days is checked less and less often. */
const pauseMsOf = (waitSec: number, attempt: number): number =>
  waitSec > 86_400 ? Math.min(15_000, betweenLooksMs + attempt * 250) : betweenLooksMs

/**
 * Continues one step from its saved state: before the write, after the intent was saved, during the task, or after it.
 */
export async function advanceStep(doing: StepContext): Promise<StepResult> {
  const { step, record, ports } = doing
  const isFirstTry = record.state === 'waiting' && !wasSent(record)
  if (isFirstTry && (await step.isNeeded?.(ports.proof)) === false) return skipUnneeded(doing)
  if (step.act === null) return prove(doing)
  if (record.state !== 'doing') {
    const confirmation = await awaitConfirmation(doing)
    if (confirmation) return confirmation
    const digest = await step.digest?.(ports.proof)
    const ready = await prepareWrite(doing, step.act)
    if (ready) return ready
    const ended = await sendOnce(doing, withDigest(step.act, digest))
    if (ended) return ended
  } else {
    const ended = await unlessCutOff(doing, pickUp(doing, step.act))
    if (ended) return ended
  }
  return unlessCutOff(doing, followTask(doing))
}

/**
 * Fails the step if its node has cut itself off. The node will stay unreachable, and the user has to go to its console.
 */
async function unlessCutOff<Result>(doing: StepContext, work: Promise<Result>): Promise<Result | StepResult> {
  const { step, record, ports } = doing
  try {
    return await work
  } catch (error) {
    const sentAt = record.intent?.at
    const isOver = sentAt !== undefined && ports.now() - sentAt >= (step.waitSec ?? verifySec)
    const risk = disconnectRiskOf(step.act)
    if (!risk || !isOver || !(error instanceof PveUnreachable)) throw error
    return failStep(doing, { says: risk.says, words: error.message, doubtful: true })
  }
}

/** Runs a step without a write: waits until its verification succeeds. */
async function prove(doing: StepContext): Promise<StepResult> {
  const { run, record, ports } = doing
  if (record.state !== 'doing') {
    if (isCancelled(run)) return { kind: 'cancelled' }
    await begin(record, ports, run)
  }
  return settle(doing)
}

async function begin(record: StepRecord, ports: EnginePorts, run: RunRecord): Promise<void> {
  record.state = 'doing'
  record.startedAt ??= ports.now()
  await ports.save(run)
  await resumeRun(run, ports)
}

async function sendOnce(doing: StepContext, act: Act): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  const before = { ...record }
  record.state = 'doing'
  record.untouched = false
  record.accepted = false
  record.upid = null
  record.end = null
  record.tries += 1
  record.byHand = false
  record.words = null
  record.intent = newIntent(run, act, ports.now())
  await ports.save(run)
  await resumeRun(run, ports)
  const sent = await trySend(doing, record.intent.act, before)
  switch (sent.kind) {
    case 'task':
      record.upid = sent.upid
      record.accepted = true
      await ports.save(run)
      return null
    case 'done':
      record.accepted = true
      record.words = sent.words || null
      await ports.save(run)
      return null
    case 'by-hand':
      record.byHand = true
      await ports.save(run)
      return { kind: 'paused', pausedFor: 'person' }
    case 'refused':
      return refused(doing, sent.words)
    case 'doubt':
      record.words = sent.words
      return settleDoubt(doing, { act, once: step.neverRepeat })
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
async function trySend({ run, record, ports }: StepContext, act: Act, before: StepRecord): Promise<WriteResult> {
  try {
    return await ports.send(run, act)
  } catch (error) {
    if (wasNeverSent(error)) {
      updateStep(record, before)
      await ports.save(run)
    }
    throw error
  }
}

/** PVE also refuses to do what is already done (such as starting a running container), so the state is read. */
async function refused(doing: StepContext, words: string): Promise<StepResult> {
  const { step, record, ports } = doing
  record.words = words
  // The digest did not match at the first try: the current state was made by others, and must neither count as done nor
  // be undone.
  if (record.tries === 1 && /file changed? by other user/.test(words)) {
    record.untouched = true
    return failStep(doing, { says: say('config.changed'), words, doubtful: false })
  }
  if (await isAsRequested(doing)) return completeStep(doing, 'done')
  // An error may also come after half of the work; if the former state can be checked, it is.
  record.untouched = ((await undoDefinitionOf(step)?.verify(ports.proof, record.before)) ?? null) === null
  await recordTargetAfterFailure(doing)
  const end: TaskEndNow = { outcome: 'failed', words, warnings: 0 }
  const again = await sendAgain(doing, end, retryOfRefusal(words))
  if (again) return again
  const says = step.explainFailure?.(end) ?? explainPveError({ words }, 'engine.refused').says
  if (!step.optional) return failStep(doing, { says, words, doubtful: false })
  updateStep(record, { problem: says, unanswered: true })
  return completeStep(doing, 'done')
}

/** Repeats the step if the runbook has a reason for it; otherwise null. */
async function sendAgain(doing: StepContext, end: TaskEndNow, fallback?: Retry): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  if (isCancelling(run)) return null
  const again = (await step.retry?.(end, ports.pve, record.before)) ?? fallback
  if (!again || record.tries > (again.times ?? 1)) return null
  record.problem = again.says
  record.state = 'waiting'
  if (again.found) record.outputs = { ...record.outputs, ...again.found }
  if (again.afterSec > 0) record.againAt = ports.now() + again.afterSec
  await ports.save(run)
  const text = again.afterSec > 0 ? `again-in-${again.afterSec}` : 'sent-again'
  await ports.note(run, { step: record.id, kind: 'state', text })
  if (run.leftOut) record.untouched = await isAsBefore(doing)
  if (!isCancelled(run)) await ports.sleep(again.afterSec * 1000)
  delete record.againAt
  // The reason for waiting says nothing about the result, but a change of what is sent remains worth reporting.
  if (!again.found) record.problem = null
  return advanceStep(doing)
}

/** Resumes in the middle of a step, after a restart or a pause. */
async function pickUp(doing: StepContext, act: Act): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  if (record.accepted) return null
  if (record.byHand) return waitForUser(doing)
  // A run that waits for PVE comes here on every poll, which is not worth a log line.
  if (run.state === 'running') await ports.note(run, { step: record.id, kind: 'state', text: 'picked-up' })
  return settleDoubt(doing, { act, once: step.neverRepeat })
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
async function waitForUser(doing: StepContext): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  if (isCancelling(run)) return { kind: 'cancelled' }
  const isDone = async () => (await step.verify(ports.proof, record.before)) === null
  if (!(await isDone())) {
    await assertShellNodeOnline(doing)
    // The command may be on the page for hours. One that can break the cluster is withdrawn when its precondition no
    // longer holds.
    const against = isGuardDue(doing) ? await step.guard?.(ports.pve) : null
    if (!against) return { kind: 'paused', pausedFor: 'person' }
    // The check takes a while, during which the command may have been run: then its precondition is no longer true.
    ports.forgetReads?.()
    if (!(await isDone())) return failStep(doing, { says: against, words: null, doubtful: true })
  }
  record.accepted = true
  await ports.save(run)
  return null
}

/**
 * Finds out whether a write without a response took effect: first from PVE's tasks, then from the requested state. Only
 * if neither shows it, and a second write does no harm, is it sent again, once.
 */
async function settleDoubt(
  doing: StepContext,
  { act, once }: { act: Act; once: TranslatableMessage | undefined },
): Promise<StepResult | null> {
  const { run, step, record, ports } = doing
  const intent = record.intent
  if (act.kind === 'pve' && act.task !== null && intent !== null) {
    await ports.sleep(taskAppearsMs)
    const upid = await askThere(doing, () => ports.findTask(intent))
    if (typeof upid === 'object' && upid !== null) return failUnproven(doing, upid)
    if (upid !== null && upid !== 'proven') {
      // The missing answer no longer matters.
      updateStep(record, { upid, accepted: true, words: null })
      await ports.save(run)
      await ports.note(run, { step: record.id, kind: 'task', text: upid })
      return null
    }
  }
  if (await isAsRequested(doing)) {
    record.accepted = true
    await ports.save(run)
    return null
  }
  if (once || record.tries >= maxTries) {
    // A failed command may have had an effect, but its output can still say why it failed.
    const end: TaskEndNow = { outcome: 'failed', words: record.words ?? '', warnings: 0 }
    const reason = act.kind === 'shell' ? step.explainFailure?.(end) : null
    return failStep(doing, { says: once ?? reason ?? say('engine.doubt'), words: record.words, doubtful: true })
  }
  const digest = await step.digest?.(ports.proof)
  const against = (await targetChangedReason(doing)) ?? (await step.guard?.(ports.pve))
  if (against) return failStep(doing, { says: against, words: record.words, doubtful: true })
  const held = checkBeforeSending(doing, act)
  if (held?.kind === 'cancelled')
    return failStep(doing, { says: say('engine.doubt'), words: record.words, doubtful: true })
  if (held) return held
  await ports.note(run, { step: record.id, kind: 'state', text: 'sent-again' })
  return sendOnce(doing, withDigest(act, digest))
}

async function followTask(doing: StepContext): Promise<StepResult> {
  const { run, step, record, ports } = doing
  // The run stays paused while PVE cannot be reached, without a log line for each poll.
  if (run.state === 'paused') await step.verify(ports.proof, record.before)
  await resumeRun(run, ports)
  if (record.upid !== null && record.end === null) {
    const stop = step.stopTask?.(record.upid) ?? null
    const mayStop = () => stop !== null && isCancelling(run) && ports.gate(run, stop) === null
    const end = await waitTask(doing, record.upid, mayStop)
    if (end === 'proven') return completeStep(doing, 'done')
    if (end === 'cancelled') return stopTask(doing, record.upid, stop)
    if ('unproven' in end) return failUnproven(doing, end)
    record.end = await endByLog(doing, end)
    await ports.save(run)
    await ports.note(run, { step: record.id, kind: 'task', text: record.end.words })
  }
  const end = record.end
  return end !== null && (end.outcome === 'failed' || end.outcome === 'lost') ? afterFailure(doing, end) : settle(doing)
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

const waitTask = (doing: StepContext, upid: string, mayStop: () => boolean) =>
  askThere(doing, () => doing.ports.waitTask(upid, mayStop, callTargetOf(doing.step.act)))

/**
 * A node that joins a cluster refuses every password for a few seconds, and has another certificate and other accounts
 * before its task has ended: it can no longer be queried, so only the effect shows the result
 * (docs/dev/pve-behaviour.md §6.12). It is not contacted meanwhile, because it counts each refused sign-in.
 */
async function askThere<Answer>(doing: StepContext, ask: () => Promise<Answer>) {
  const at = callTargetOf(doing.step.act)
  try {
    return await ask()
  } catch (error) {
    if (at === null || !('stranger' in at) || !wasNeverSent(error) || error instanceof RunReplaced) throw error
    const unproven = await awaitEffect(doing)
    return unproven ? { unproven } : ('proven' as const)
  }
}

/** A join passes from one stage to the next within seconds, unless its node has failed. */
const withoutProgressSec = 50

/**
 * Waits for the step's effect. Returns null when it shows, or the reason why it does not, once that reason has stayed
 * the same for too long.
 */
async function awaitEffect(doing: StepContext): Promise<TranslatableMessage | null> {
  const { step, ports } = doing
  const until = ports.monotonic() + (step.waitSec ?? verifySec)
  let last = { key: '', since: ports.monotonic() }
  for (;;) {
    const problem = await verifyWhileWaiting(doing, until)
    if (problem === null) return null
    if (problem.key !== last.key) last = { key: problem.key, since: ports.monotonic() }
    if (ports.monotonic() >= Math.min(until, last.since + withoutProgressSec)) return problem
    await ports.sleep(betweenLooksMs)
  }
}

const failUnproven = (doing: StepContext, { unproven }: { unproven: TranslatableMessage }): Promise<StepResult> =>
  failStep(doing, { says: unproven, words: null, doubtful: true })

async function stopTask(doing: StepContext, upid: string, act: Act | null): Promise<StepResult> {
  const { run, step, record, ports } = doing
  if (act) await ports.send(run, act)
  record.end = await ports
    .waitTask(upid, () => false, callTargetOf(step.act))
    .then((end) => (end === 'cancelled' ? null : end))
  record.words = record.end?.words ?? null
  if (record.end?.outcome === 'ok' || record.end?.outcome === 'warnings') return settle(doing)
  await recordTargetAfterFailure(doing)
  // If nothing was changed, or nothing can be undone, there is no decision to make.
  const isClean = step.undo === 'nothing-to-undo' || (await isAsBefore(doing))
  if (isClean) record.untouched = step.undo !== 'nothing-to-undo'
  const failed = await failStep(doing, { says: say('engine.cancelled-task'), words: record.words, doubtful: false })
  return isClean ? { kind: 'cancelled' } : failed
}

/** The task failed; whether the requested state exists anyway is read, not assumed. */
async function afterFailure(doing: StepContext, end: TaskEndNow): Promise<StepResult> {
  const { step, record, ports } = doing
  const at = callTargetOf(step.act)
  const { task } = at ? await ports.proof.at(at) : ports.proof
  const { upid } = record
  const lost = end.outcome === 'lost'
  // The node of a lost task may be off.
  const log = upid === null || lost ? [] : await task.log(upid).catch(nothingIfRefused)
  const known = upid === null ? undefined : task.knowledge?.(upid, log)
  const { says: explained, words } = explainPveError({ words: end.words, upid, log, known }, 'engine.task-failed')
  record.words = words
  if (!step.isFinalFailure?.(words) && (await isAsRequested(doing))) return completeStep(doing, 'done')
  await recordTargetAfterFailure(doing)
  const again = await sendAgain(doing, end)
  if (again) return again
  record.untouched = !lost && (step.atomic === true || (await isAsBefore(doing)))
  const says = lost
    ? say('engine.task-lost')
    : (step.explainFailure?.({ ...end, words }, upid === null ? undefined : log) ??
      step.explainFailure?.(end) ??
      explained)
  return failStep(doing, { says, words, doubtful: lost })
}

/** Whether a failure has left everything as it was. The user then has nothing to decide. */
async function isAsBefore({ step, record, ports }: StepContext): Promise<boolean> {
  if (step.isUnchanged) return step.isUnchanged(ports.proof)
  const back = undoDefinitionOf(step)
  return back !== null && (await back.verify(ports.proof, record.before)) === null
}

/** Polls the result until it is as requested, or the timeout is reached. */
async function settle(doing: StepContext): Promise<StepResult> {
  const { run, step, record, ports } = doing
  const until = ports.monotonic() + (step.waitSec ?? verifySec)
  for (let attempt = 0; ; attempt += 1) {
    const problem = await verifyWhileWaiting(doing, until)
    if (step.progress) await saveProgress(doing, problem && step.progress())
    if (problem === null) return completeStep(doing, 'done')
    await assertShellNodeOnline(doing)
    // PVE can be reached again: a run that was paused for it now waits for something else.
    await resumeRun(run, ports)
    if (isCancelling(run) && step.act === null) {
      record.endedAt = ports.now()
      return { kind: 'cancelled' }
    }
    const abortReason = (await step.abortReason?.(ports.proof)) ?? null
    const isOver = ports.monotonic() >= until
    if (abortReason || (isOver && !step.optional)) {
      await recordTargetAfterFailure(doing)
      return failStep(doing, { says: abortReason ?? problem, words: null, doubtful: false })
    }
    if (isOver) {
      updateStep(record, { problem, unanswered: true })
      return completeStep(doing, 'done')
    }
    await ports.sleep(firstPausesMs[attempt] ?? pauseMsOf(step.waitSec ?? verifySec, attempt))
  }
}
