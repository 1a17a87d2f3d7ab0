import type { ChangedSince, PausedFor, TranslatableMessage } from '@steward/contracts'
import { callTargetOf, type Act } from '../acts.ts'
import { say } from '../say.ts'
import { isLockTimeout } from '../shared/guest/lock-file.ts'
import type { Step, Undo } from '../step.ts'
import { findLaterEdits } from './changed-since.ts'
import { isOutdatedDigest, taskAppearsMs, wasNeverSent, type WriteResult } from './ports.ts'
import { explainPveError } from './reason.ts'
import { newIntent, tasksOf, type SentUndo, type WriteIntent } from './record.ts'
import { commitStep, pauseRun, resumeRun, stopRun } from './states.ts'
import type { StepContext } from './step-end.ts'
import { transitionStep } from './step-transition.ts'
import { targetChangedReason } from './target-state.ts'
import { transition } from './transition.ts'

/** How long it may take until the former state shows. */
const verifySec = 20
const pollIntervalMs = 1500
/** How often the undo is sent if others change or lock the same file. The count is not stored. */
const maxTries = 3

type UndoContext = StepContext & {
  undo: Extract<Undo, { act: unknown }>
  /** The steps whose settings are checked for later edits before this undo is sent. */
  steps: readonly Step[]
}

/** How far one try has come. */
type Attempt =
  | { kind: 'conflict'; edits: readonly ChangedSince[] }
  | { kind: 'forbidden'; refusal: TranslatableMessage }
  | { kind: 'paused'; pauseReason: PausedFor }
  /** No response or task is left to wait for. Without a `failure` it may still have had no effect. */
  | { kind: 'ended'; failure: TranslatableMessage | null }

const endedWithoutFailure: Attempt = { kind: 'ended', failure: null }

/** `halted`: the run was paused, or stopped for a decision, and no other step may be undone now. */
type UndoResult = 'undone' | 'halted'

/**
 * Undoes one step, or continues its undo after a restart or a pause. If the former state is back, the step is undone,
 * however far it had come. Otherwise the saved `record.back` decides:
 *
 * - null: nothing is under way, so `startUndo` runs every check and sends the undo.
 * - set: the undo may have been sent, so `resumeUndo` only finds out how it ended. Unlike a step's own write, an undo
 *   with an unknown result is never sent again automatically. If the process died between saving `back` and sending,
 *   the verification times out, and the user has to ask for the undo again.
 */
export async function undoStep(context: UndoContext, tries = 1): Promise<UndoResult> {
  const { run, record, ports } = context
  const written = record.back ? null : (record.intent?.act ?? null)
  // Another guest's settings would neither prove the undo needless nor be later edits.
  const replaced = written && (await ports.replacedGuest(run, written))
  if (replaced) {
    transitionStep(record, { kind: 'undo-forbidden' })
    return failUndo(context, replaced)
  }
  if (await isNothingLeftToUndo(context)) return completeUndo(context)
  const attempt = await (record.back ? resumeUndo(context, record.back) : startUndo(context))
  switch (attempt.kind) {
    case 'conflict':
      transition(run, { kind: 'conflict', edits: attempt.edits })
      await stopRun(run, 'needs-attention', ports)
      return 'halted'
    case 'forbidden':
      transitionStep(record, { kind: 'undo-forbidden' })
      return failUndo(context, attempt.refusal)
    case 'paused':
      await pauseRun(run, attempt.pauseReason, ports)
      return 'halted'
    case 'ended':
      if (attempt.failure && tries < maxTries && isWorthRepeating(record.words ?? '')) {
        await commitStep(context, { kind: 'undo-outdated' })
        return undoStep(context, tries + 1)
      }
      return verifyUndo(context, attempt.failure)
  }
}

/** Neither error has changed anything. PVE waits ten seconds for a lock that its clean-up holds for up to thirty. */
const isWorthRepeating = (words: string): boolean => isOutdatedDigest(words) || isLockTimeout(words)

const isNothingLeftToUndo = async ({ undo, record, ports }: UndoContext): Promise<boolean> =>
  undo.act(record.before) === null || (await undo.verify(ports.proof, record.before)) === null

/** Checks that the undo is safe, and sends it. Nothing is saved before `sendUndo`, so a restart repeats the checks. */
async function startUndo(context: UndoContext): Promise<Attempt> {
  const { run, steps, record, undo, ports } = context
  // The digest is read first, so that PVE refuses the undo after any later change.
  const digest = (await undo.overwrites?.digest?.(ports.proof)) ?? null
  const edits = await findLaterEdits(run, steps, ports)
  if (edits.length > 0) return { kind: 'conflict', edits }
  const refusal = await findRefusal(context)
  if (refusal) return { kind: 'forbidden', refusal }
  const act = undo.act(record.before, digest, await undo.read?.(ports.proof))
  if (act === null) return endedWithoutFailure
  const pauseReason = ports.gate(run, act)
  return pauseReason ? { kind: 'paused', pauseReason } : sendUndo(context, act)
}

async function findRefusal(context: UndoContext): Promise<TranslatableMessage | null> {
  const { step, record, undo, ports } = context
  // The VMID of a guest that was never verified may be someone else's by now. `findLaterEdits` covers verified steps.
  const replaced = step.createsGuest && !record.proven ? await targetChangedReason(context) : null
  return replaced ?? (await undo.guard?.(ports.proof)) ?? null
}

async function sendUndo(context: UndoContext, act: Act): Promise<Attempt> {
  const { run, record, ports } = context
  const intent = newIntent(run, act, ports.now())
  // From this save on, a restart leads to `resumeUndo`.
  await commitStep(context, { kind: 'undo-intend', intent })
  await resumeRun(run, ports)
  const sent = await trySend(context, intent.act)
  switch (sent.kind) {
    case 'task':
      await commitStep(context, { kind: 'undo-task', upid: sent.upid })
      return followTask(context, intent, sent.upid)
    case 'by-hand':
      await commitStep(context, { kind: 'undo-handed-to-user' })
      return { kind: 'paused', pauseReason: 'person' }
    // The other responses are not saved here. After a crash, all three look like a lost response.
    case 'done':
      return endedWithoutFailure
    case 'refused':
      transitionStep(record, { kind: 'message', words: sent.words })
      return { kind: 'ended', failure: say('engine.undo-refused') }
    case 'doubt':
      transitionStep(record, { kind: 'message', words: sent.words })
      return findAndFollowTask(context, intent)
  }
}

/** If nothing could be sent, the intent is dropped, so that the undo starts over when the run continues. */
async function trySend(context: UndoContext, act: Act): Promise<WriteResult> {
  try {
    return await context.ports.send(context.run, act)
  } catch (error) {
    if (wasNeverSent(error)) await commitStep(context, { kind: 'undo-not-sent' })
    throw error
  }
}

/** Continues an undo whose intent was saved. It sends nothing, so the checks of `startUndo` are not repeated. */
async function resumeUndo(context: UndoContext, { intent, upid, byHand }: SentUndo): Promise<Attempt> {
  const { run, ports } = context
  if (byHand && run.undoing && run.cancelling) {
    const failure = say('engine.undo-cancelled')
    transition(run, { kind: 'cancel-failed', problem: failure })
    return { kind: 'ended', failure }
  }
  if (byHand) return { kind: 'paused', pauseReason: 'person' }
  if (!ports.gate(run, intent.act)) await resumeRun(run, ports)
  return upid === null ? findAndFollowTask(context, intent) : followTask(context, intent, upid)
}

/** Without a response, PVE's task list may show that the undo arrived. If it does not, only `verifyUndo` can tell. */
async function findAndFollowTask(context: UndoContext, intent: WriteIntent): Promise<Attempt> {
  const { run, ports } = context
  if (intent.act.kind !== 'pve' || intent.act.task === null) return endedWithoutFailure
  await ports.sleep(taskAppearsMs)
  const upid = await ports.findTask(intent, tasksOf(run))
  await commitStep(context, { kind: 'undo-task', upid })
  return upid === null ? endedWithoutFailure : followTask(context, intent, upid)
}

/** A cancel does not stop the task. Its end is not saved, so a restart asks PVE for it again. */
async function followTask({ record, ports }: UndoContext, { act }: WriteIntent, upid: string): Promise<Attempt> {
  const end = await ports.waitTask(upid, () => false, callTargetOf(act))
  if (end === 'cancelled' || end.outcome === 'ok' || end.outcome === 'warnings') return endedWithoutFailure
  transitionStep(record, { kind: 'message', words: end.words })
  return { kind: 'ended', failure: explainPveError(end, 'engine.task-failed').says }
}

/**
 * The current state decides, whatever the response was. After a `failure` it is read once; otherwise it is polled, for
 * a time that starts again after a restart.
 */
async function verifyUndo(context: UndoContext, failure: TranslatableMessage | null): Promise<UndoResult> {
  const { record, undo, ports } = context
  const until = ports.monotonic() + (failure ? 0 : (undo.waitSec ?? verifySec))
  for (;;) {
    const difference = await undo.verify(ports.proof, record.before)
    if (difference === null) return completeUndo(context)
    if (ports.monotonic() >= until) return failUndo(context, undo.failure ?? failure ?? difference)
    await ports.sleep(pollIntervalMs)
  }
}

async function completeUndo(context: UndoContext): Promise<'undone'> {
  const { run, record, ports } = context
  if (record.back) await ports.noteWrittenGuest(run, record.back.intent.act)
  await commitStep(context, { kind: 'undone' })
  await ports.note(run, { step: record.id, kind: 'state', text: 'step-undone' })
  return 'undone'
}

/**
 * Clears `back`, so that the user's next undo starts over. `stopRun` saves this together with the run's stop, so a
 * restart cannot take it for an undo that has not begun.
 */
async function failUndo({ run, record, ports }: UndoContext, problem: TranslatableMessage): Promise<'halted'> {
  transitionStep(record, { kind: 'undo-failed', problem })
  transition(run, { kind: 'problem', problem })
  await stopRun(run, 'needs-attention', ports)
  return 'halted'
}
