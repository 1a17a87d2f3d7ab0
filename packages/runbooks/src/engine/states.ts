import type { PausedFor, RunState } from '@steward/contracts'
import { ReadRefused, type Ports } from './ports.ts'
import type { RunRecord, StepRecord } from './record.ts'

export const recordOf = (run: RunRecord, id: string): StepRecord => {
  const record = run.steps.find((step) => step.id === id)
  // Steps are made again from saved facts; a different set means that the runbook was changed during the run.
  if (!record) throw new ReadRefused(`the run has no step ${id}: it was started by another version of Steward`)
  return record
}

export async function enter(run: RunRecord, state: RunState, ports: Ports): Promise<void> {
  if (run.state === state && run.pausedFor === null) return
  run.state = state
  run.pausedFor = null
  await ports.save(run)
  await ports.note(run, { step: null, kind: 'state', text: state })
}

export async function end(run: RunRecord, state: RunState, ports: Ports): Promise<void> {
  run.endedAt = ports.now()
  await enter(run, state, ports)
}

export async function pause(run: RunRecord, pausedFor: PausedFor, ports: Ports): Promise<void> {
  if (run.state === 'paused' && run.pausedFor === pausedFor) return
  run.state = 'paused'
  run.pausedFor = pausedFor
  await ports.save(run)
  await ports.note(run, { step: null, kind: 'state', text: `paused-${pausedFor}` })
}
