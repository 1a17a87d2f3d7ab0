import type { PausedFor } from '@steward/contracts'
import { ReadRefused } from '../reader/errors.ts'
import type { EnginePorts } from './ports.ts'
import { wasSent, type RunRecord, type StepRecord, type StopState } from './record.ts'
import { transition, type RunEvent } from './transition.ts'
import { transitionStep, type StepEvent } from './step-transition.ts'

type Journal = Pick<EnginePorts, 'save' | 'note' | 'now'>

export const stepRecordOf = (run: RunRecord, id: string): StepRecord => {
  const record = run.steps.find((step) => step.id === id)
  // Steps are rebuilt from the saved readings, so an unknown one means that the runbook changed during the run.
  if (!record) throw new ReadRefused(`the run has no step ${id}: it was started by another version of Steward`)
  return record
}

/** Applies the event, saves the run, and logs its new state. */
async function commit(run: RunRecord, event: RunEvent, ports: Journal): Promise<void> {
  transition(run, event)
  const text = run.state === 'paused' ? `paused-${run.pausedFor}` : run.state
  await ports.save(run)
  await ports.note(run, { step: null, kind: 'state', text })
}

/** Applies the event to the step and saves the whole run. A restart continues from the last save. */
export async function commitStep(
  { run, record, ports }: { run: RunRecord; record: StepRecord; ports: Journal },
  event: StepEvent,
): Promise<void> {
  transitionStep(record, event)
  await ports.save(run)
}

export async function resumeRun(run: RunRecord, ports: Journal): Promise<void> {
  if (run.state !== 'running') await commit(run, { kind: 'resume' }, ports)
}

export async function pauseRun(run: RunRecord, reason: PausedFor, ports: Journal): Promise<void> {
  if (run.state !== 'paused' || run.pausedFor !== reason) await commit(run, { kind: 'pause', reason }, ports)
}

/**
 * Ends the run, or makes it wait for a decision. If `always` steps are due, it only records the state to take
 * afterwards.
 */
export async function stopRun(run: RunRecord, state: StopState, ports: Journal): Promise<void> {
  const hasAlwaysSteps = run.steps.some((step) => step.always && (step.state === 'waiting' || step.state === 'doing'))
  if (run.outcome || !hasAlwaysSteps || !run.steps.some(wasSent)) return stopRunNow(run, state, ports)
  transition(run, { kind: 'defer-stop', state })
  await ports.save(run)
}

export const stopRunNow = (run: RunRecord, state: StopState, ports: Journal): Promise<void> =>
  commit(run, { kind: 'stop', state, at: ports.now() }, ports)
