import type { PausedFor, TranslatableMessage } from '@steward/contracts'
import { ReadFailed, ReadRefused } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { type StepOutputs, Outputs } from '../text.ts'
import type { EnginePorts } from './ports.ts'
import type { RunRecord, StepRecord } from './record.ts'
import { commitStep, resumeRun } from './states.ts'
import { transitionStep } from './step-transition.ts'

export type StepResult =
  | { kind: 'go-on' }
  | { kind: 'paused'; pausedFor: PausedFor }
  | { kind: 'cancelled' }
  /** `doubtful`: it is not known whether the write took effect. */
  | { kind: 'failed'; says: TranslatableMessage; doubtful: boolean }

export type StepContext = { run: RunRecord; steps: readonly Step[]; step: Step; record: StepRecord; ports: EnginePorts }

export async function completeStep(context: StepContext, state: 'done' | 'skipped'): Promise<StepResult> {
  const { run, step, record, ports } = context
  transitionStep(record, { kind: 'outputs-read', outputs: await readOutputs(step, record, ports) })
  if (state === 'done' && record.intent) await ports.noteWrittenGuest(run, record.intent.act)
  const over = state === 'done' ? undoDefinitionOf(step)?.overwrites : undefined
  if (over) transitionStep(record, { kind: 'settings-read', settings: await over.now(ports.proof) })
  // PVE counts the task as done, and its log has the warnings (docs/dev/pve-behaviour.md §4.3).
  if (record.end?.outcome === 'warnings') transitionStep(record, { kind: 'task-warned', end: record.end })
  const remark = record.problem ?? (await step.remark?.(ports.proof, record.upid).catch(whenRefused)) ?? null
  // The step is marked as done last: a failed check is repeated, but a finished step is never checked again.
  await commitStep(context, { kind: 'complete', state, remark, at: ports.now() })
  await resumeRun(run, ports)
  await ports.note(run, {
    step: record.id,
    kind: 'state',
    text: record.unanswered ? 'step-unanswered' : `step-${state}`,
  })
  return { kind: 'go-on' }
}

export async function saveProgress(context: StepContext, problem: TranslatableMessage | null): Promise<void> {
  if (JSON.stringify(problem) === JSON.stringify(context.record.problem)) return
  await commitStep(context, { kind: 'progress', problem })
}

export async function skipUnneeded(context: StepContext): Promise<StepResult> {
  await commitStep(context, { kind: 'unneeded', at: context.ports.now() })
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

export async function failStep(
  context: StepContext,
  { says, words, doubtful }: { says: TranslatableMessage; words: string | null; doubtful: boolean },
): Promise<StepResult> {
  const { run, step, record, ports } = context
  const continues = step.continuesAfterFailure === true && !doubtful
  await commitStep(context, { kind: 'fail', problem: says, words, continues, at: ports.now() })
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
