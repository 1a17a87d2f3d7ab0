import type { TranslatableMessage } from '@steward/contracts'
import { ReadRefused } from '../reader/errors.ts'
import type { TargetState, Step } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import type { StepRecord } from './record.ts'

type Of = { step: Step; record: StepRecord; ports: Pick<EnginePorts, 'proof'> }
type Now = Awaited<ReturnType<TargetState['now']>>

const textOf = (now: Now): string | null => now && `${now.is} ${now.by ?? ''}`.trim()

/**
 * Records the state of the step's target with the intent. A difference after a restart was then not made by this run.
 */
export async function recordTargetState({ step, record, ports }: Of): Promise<void> {
  if (step.targetState) record.stake = textOf(await step.targetState.now(ports.proof))
}

/** Records the state in which a failed step has left its target, which may be incomplete. */
export async function recordTargetAfterFailure({ step, record, ports }: Of): Promise<void> {
  if (!step.targetState) return
  delete record.stake
  const now = await step.targetState.now(ports.proof).catch(whenRefused)
  if (now === undefined) return
  // The failure may be discovered hours later, after a restart: by then the object may belong to others.
  const isOthers = now !== null && now.by !== null && record.upid !== null && now.by !== record.upid
  if (!isOthers) record.stake = textOf(now)
}

/** Why a step must be neither repeated nor undone: its target is no longer as this run left it. null if it still is. */
export async function targetChangedReason({ step, record, ports }: Of): Promise<TranslatableMessage | null> {
  if (!step.targetState || record.intent === null) return null
  const now = textOf(await step.targetState.now(ports.proof))
  return now === null || now === record.stake ? null : step.targetState.says
}

function whenRefused(error: unknown): undefined {
  if (error instanceof ReadRefused) return undefined
  throw error
}
