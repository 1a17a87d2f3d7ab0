import type { TranslatableMessage } from '@steward/contracts'
import { ReadRefused } from '../reader/errors.ts'
import { readTargetState, targetStateText, type Step } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import type { StepRecord } from './record.ts'
import { transitionStep } from './step-transition.ts'

type Of = { step: Step; record: StepRecord; ports: Pick<EnginePorts, 'proof'> }

/**
 * Records the state of the step's target with the intent. A difference after a restart was then not made by this run.
 */
export async function recordTargetState({ step, record, ports }: Of): Promise<void> {
  if (step.targetState)
    transitionStep(record, { kind: 'target-read', state: await readTargetState(step.targetState, ports.proof) })
}

/** Records the state in which a failed step has left its target, which may be incomplete. */
export async function recordTargetAfterFailure({ step, record, ports }: Of): Promise<void> {
  if (!step.targetState) return
  transitionStep(record, { kind: 'target-unknown' })
  const now = await step.targetState.now(ports.proof).catch(whenRefused)
  if (now === undefined) return
  // The failure may be discovered hours later, after a restart: by then the object may belong to others.
  const isOthers = now !== null && now.by !== null && record.upid !== null && now.by !== record.upid
  if (!isOthers) transitionStep(record, { kind: 'target-read', state: targetStateText(now) })
}

/** Why a step must be neither repeated nor undone: its target is no longer as this run left it. null if it still is. */
export async function targetChangedReason({ step, record, ports }: Of): Promise<TranslatableMessage | null> {
  if (!step.targetState || record.intent === null) return null
  const now = await readTargetState(step.targetState, ports.proof)
  return now === null || now === record.stake ? null : step.targetState.says
}

/** The state in which a write that PVE has accepted, but that was never verified, has left its target. */
export const leftoverStateOf = ({ accepted, proven, state, stake }: StepRecord): string | null =>
  accepted && !proven && state !== 'doing' ? (stake ?? null) : null

/** Whether the guest that the step creates is still what an earlier try has left. It may look complete. */
export async function hasRemains({ step, record, ports }: Of): Promise<boolean> {
  const left = leftoverStateOf(record)
  if (!step.createsGuest || !step.targetState || left === null) return false
  return (await readTargetState(step.targetState, ports.proof)) === left
}

function whenRefused(error: unknown): undefined {
  if (error instanceof ReadRefused) return undefined
  throw error
}
