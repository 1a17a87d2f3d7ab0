import type { TranslatableMessage } from '@steward/contracts'
import { callTargetOf, type Act } from '../acts.ts'
import { say } from '../say.ts'
import type { Step, Undo } from '../step.ts'
import { findLaterEdits } from './changed-since.ts'
import { taskAppearsMs, wasNeverSent, type EnginePorts, type WriteResult } from './ports.ts'
import { explainPveError } from './reason.ts'
import { updateStep, mayHaveChanged, newIntent, type RunRecord, type StepRecord, type SentUndo } from './record.ts'
import { pauseRun, stepRecordOf, resumeRun, stopRun } from './states.ts'
import { targetChangedReason } from './target-state.ts'
import { transition } from './transition.ts'

/** How long it may take until the former state shows, in seconds. */
const seenSec = 20
const betweenLooksMs = 1500
/** How often the undo is sent if others change the same file meanwhile. */
const maxTries = 3

/**
 * Undoes steps, starting with the last one that was sent: the failed step may be half done, so it is undone too. Steps
 * that cannot be undone are kept and reported; a failed undo stops it.
 */
export async function undoRun(run: RunRecord, steps: readonly Step[], ports: EnginePorts): Promise<void> {
  let kept = false
  for (const step of steps.toReversed()) {
    const record = stepRecordOf(run, step.id)
    if (!mayHaveChanged(record) || step.undo === 'nothing-to-undo' || record.state === 'undone') continue
    if (record.state === 'failed' && (await step.isUnchanged?.(ports.proof))) {
      updateStep(record, { untouched: true, changed: false })
      await ports.save(run)
      continue
    }
    if ('notPossible' in step.undo) {
      record.state = 'kept'
      record.problem = step.undo.notPossible
      kept = true
      await ports.save(run)
      continue
    }
    const undone = await undoStep({ run, steps, step, record, undo: step.undo, ports })
    if (!undone) return
  }
  if (kept) transition(run, { kind: 'problem', problem: say('engine.kept') })
  await stopRun(run, kept ? 'needs-attention' : 'undone', ports)
}

type TakeBack = {
  run: RunRecord
  steps: readonly Step[]
  step: Step
  record: StepRecord
  undo: Extract<Undo, { act: unknown }>
  ports: EnginePorts
}

/** Undoes one step. Returns false if undoing has to stop here. */
export async function undoStep(taking: TakeBack, tries = 1): Promise<boolean> {
  const { run, steps, step, record, undo, ports } = taking
  const isBack = async () => (await undo.verify(ports.proof, record.before)) === null
  if (undo.act(record.before) !== null && !(await isBack())) {
    // The digest is read first, so that PVE refuses the undo after any later change.
    const digest = record.back ? null : ((await undo.overwrites?.digest?.(ports.proof)) ?? null)
    const since = record.back ? [] : await findLaterEdits(run, steps, ports)
    if (since.length > 0) {
      transition(run, { kind: 'conflict', edits: since })
      await stopRun(run, 'needs-attention', ports)
      return false
    }
    // For a step that was verified, `changedSince` has already compared it.
    const other =
      record.back || record.proven || !step.createsGuest ? null : await targetChangedReason({ step, record, ports })
    const forbidden = record.back ? null : (other ?? (await undo.guard?.(ports.proof)) ?? null)
    if (forbidden && record.state === 'done') record.undoRefused = true
    if (forbidden) return failUndo(taking, forbidden)
    const act = undo.act(record.before, digest, record.back ? null : await undo.read?.(ports.proof))
    const shut = record.back || act === null ? null : ports.gate(run, act)
    if (shut) {
      await pauseRun(run, shut, ports)
      return false
    }
    const against = record.back ? await pickUpBack(taking, record.back) : act && (await sendBack(taking, act))
    if (against && tries < maxTries && /file changed? by other user/.test(record.words ?? '')) {
      updateStep(record, { back: null, words: null })
      await ports.save(run)
      return undoStep(taking, tries + 1)
    }
    if (record.back?.byHand) {
      await pauseRun(run, 'person', ports)
      return false
    }
    const problem = await problemOf(taking, against)
    if (problem) return failUndo(taking, problem)
  }
  updateStep(record, { state: 'undone', proven: false, back: null, ...(record.back && { undoneBy: record.back }) })
  await ports.save(run)
  await ports.note(run, { step: record.id, kind: 'state', text: 'step-undone' })
  return true
}

async function failUndo({ run, record, ports }: TakeBack, problem: TranslatableMessage): Promise<false> {
  updateStep(record, { state: 'undo-failed', problem, back: null })
  transition(run, { kind: 'problem', problem })
  await stopRun(run, 'needs-attention', ports)
  return false
}

/** Sends an undo. Its intent is saved first, so that a restart follows its task instead of sending it again. */
async function sendBack(taking: TakeBack, act: Act): Promise<TranslatableMessage | null> {
  const { run, record, ports } = taking
  const back: SentUndo = { intent: newIntent(run, act, ports.now()), upid: null, byHand: false }
  record.back = back
  await ports.save(run)
  await resumeRun(run, ports)
  const sent = await trySendBack(taking, back.intent.act)
  switch (sent.kind) {
    case 'task':
      back.upid = sent.upid
      await ports.save(run)
      return followBack(taking, sent.upid)
    case 'done':
      return null
    case 'by-hand':
      back.byHand = true
      await ports.save(run)
      return null
    case 'refused':
      record.words = sent.words
      return say('engine.undo-refused')
    case 'doubt':
      record.words = sent.words
      return pickUpBack(taking, back)
  }
}

async function trySendBack({ run, record, ports }: TakeBack, act: Act): Promise<WriteResult> {
  try {
    return await ports.send(run, act)
  } catch (error) {
    if (wasNeverSent(error)) {
      record.back = null
      await ports.save(run)
    }
    throw error
  }
}

/**
 * Resumes an undo that was sent and whose result is not known yet. Its task shows the result, or else the current state
 * does.
 */
async function pickUpBack(taking: TakeBack, back: SentUndo): Promise<TranslatableMessage | null> {
  const { run, ports } = taking
  if (back.byHand) return null
  if (back.upid === null && back.intent.act.kind === 'pve' && back.intent.act.task !== null) {
    await ports.sleep(taskAppearsMs)
    back.upid = await ports.findTask(back.intent)
    await ports.save(run)
  }
  return back.upid === null ? null : followBack(taking, back.upid)
}

async function followBack({ record, ports }: TakeBack, upid: string): Promise<TranslatableMessage | null> {
  const ended = await ports.waitTask(upid, () => false, callTargetOf(record.back?.intent.act ?? null))
  if (ended === 'cancelled' || ended.outcome === 'ok' || ended.outcome === 'warnings') return null
  record.words = ended.words
  return explainPveError(ended, 'engine.task-failed').says
}

/** Why an undo did not succeed, or null. The current state decides, whatever the response was. */
async function problemOf(
  { record, undo, ports }: TakeBack,
  against: TranslatableMessage | null,
): Promise<TranslatableMessage | null> {
  const until = ports.monotonic() + (against === null ? (undo.waitSec ?? seenSec) : 0)
  for (;;) {
    const problem = await undo.verify(ports.proof, record.before)
    if (problem === null) return null
    if (ports.monotonic() >= until) return undo.failure ?? against ?? problem
    await ports.sleep(betweenLooksMs)
  }
}
