import type { PausedFor, TranslatableMessage } from '@steward/contracts'
import type { TaskEndNow } from '../pve-reader.ts'
import { ReadFailed, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { type StepOutputs, Outputs } from '../text.ts'
import type { EnginePorts } from './ports.ts'
import { updateStep, type RunRecord, type StepRecord } from './record.ts'
import { resumeRun } from './states.ts'

export type StepResult =
  | { kind: 'go-on' }
  | { kind: 'paused'; pausedFor: PausedFor }
  | { kind: 'cancelled' }
  /** `doubtful`: it is not known whether the write took effect. */
  | { kind: 'failed'; says: TranslatableMessage; doubtful: boolean }

export type StepContext = { run: RunRecord; step: Step; record: StepRecord; ports: EnginePorts }

export async function completeStep(
  { run, step, record, ports }: StepContext,
  state: 'done' | 'skipped',
): Promise<StepResult> {
  record.outputs = { ...record.outputs, ...(await readOutputs(step, record, ports)) }
  const over = state === 'done' ? undoDefinitionOf(step)?.overwrites : undefined
  if (over) record.left = await over.now(ports.proof)
  if (record.end?.outcome === 'warnings') recordWarnings(record, record.end)
  record.problem ??= (await step.remark?.(ports.proof, record.upid).catch(whenRefused)) ?? null
  // The step is marked as done last: a failed check is repeated, but a finished step is never checked again.
  updateStep(record, { state, proven: true, endedAt: ports.now() })
  await ports.save(run)
  await resumeRun(run, ports)
  await ports.note(run, {
    step: record.id,
    kind: 'state',
    text: record.unanswered ? 'step-unanswered' : `step-${state}`,
  })
  return { kind: 'go-on' }
}

export async function saveProgress(
  { run, record, ports }: StepContext,
  problem: TranslatableMessage | null,
): Promise<void> {
  if (JSON.stringify(problem) === JSON.stringify(record.problem)) return
  updateStep(record, { problem })
  await ports.save(run)
}

export async function skipUnneeded({ run, record, ports }: StepContext): Promise<StepResult> {
  updateStep(record, { state: 'skipped', unneeded: true, endedAt: ports.now() })
  await ports.save(run)
  return { kind: 'go-on' }
}

/** An optional remark must not stop a run whose user may not read it. */
function whenRefused(error: unknown): null {
  if (error instanceof ReadRefused) return null
  throw error
}

async function readOutputs({ outputs = {} }: Step, { upid }: StepRecord, { proof }: EnginePorts): Promise<StepOutputs> {
  const found = await Promise.all(Object.entries(outputs).map(async ([name, read]) => [name, await read(proof, upid)]))
  return Outputs.partial().parse(Object.fromEntries(found))
}

/** PVE counts the task as done, and its log has the warnings (docs/dev/pve-behaviour.md §4.3). */
function recordWarnings(record: StepRecord, { warnings, words }: TaskEndNow): void {
  record.problem ??= say('engine.warnings', { count: warnings })
  record.words ??= words
}

export async function failStep(
  { run, step, record, ports }: StepContext,
  { says, words, doubtful }: { says: TranslatableMessage; words: string | null; doubtful: boolean },
): Promise<StepResult> {
  const continues = step.continuesAfterFailure && !doubtful
  updateStep(record, { endedAt: ports.now(), problem: says, words })
  updateStep(record, continues ? { state: 'done', unanswered: true } : { state: 'failed' })
  await ports.save(run)
  await ports.note(run, { step: record.id, kind: 'state', text: 'step-failed' })
  return continues ? { kind: 'go-on' } : { kind: 'failed', says, doubtful }
}

export const undoDefinitionOf = ({ undo }: Step) => (typeof undo === 'object' && 'act' in undo ? undo : null)

/** In the middle of a change PVE may fail to describe it, so until `until` a read that fails there means "not yet". */
export async function verifyWhileWaiting(
  { step, record, ports }: StepContext,
  until: number,
): Promise<TranslatableMessage | null> {
  try {
    return await step.verify(ports.proof, record.before)
  } catch (error) {
    if (!(error instanceof ReadFailed) || ports.monotonic() >= until) throw error
    return say('engine.look-refused', { words: error.message })
  }
}
