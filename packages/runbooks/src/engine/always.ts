import type { Step } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import { isStepFinished, mayHaveChanged, type RunRecord, type StopState } from './record.ts'
import { pauseRun, stepRecordOf, stopRunNow } from './states.ts'
import { advanceStep } from './step.ts'
import { completeStep } from './step-end.ts'
import { transition } from './transition.ts'
import { transitionStep } from './step-transition.ts'

/** True if an `always` step removes this step's result, so that a failure leaves nothing of it to decide about. */
export const isCleanedUp = ({ id }: Step, steps: readonly Step[]): boolean =>
  steps.some(({ always, reverts }) => always && reverts === id)

/**
 * Runs the `always` steps of a run that has stopped early, and then puts it into the state `outcome`. One that fails
 * does not keep the others from running, but the run then waits for a decision.
 */
export async function runAlwaysSteps(
  run: RunRecord,
  steps: readonly Step[],
  { outcome, ports }: { outcome: StopState; ports: EnginePorts },
): Promise<void> {
  const always = steps.filter((step) => step.always)
  for (const step of always) {
    const record = stepRecordOf(run, step.id)
    if (isStepFinished(record) || record.state === 'failed') continue
    const context = { run, steps, step, record, ports }
    const isNeedless = step.reverts !== undefined && !isInEffect(run, step.reverts)
    const result = await (isNeedless ? completeStep(context, 'skipped') : advanceStep(context))
    if (result.kind === 'paused') return pauseRun(run, result.pausedFor, ports)
  }
  for (const step of always) markReverted(run, step, steps)
  const failed = always.map(({ id }) => stepRecordOf(run, id)).find(({ state }) => state === 'failed')
  if (failed) transition(run, { kind: 'problem', problem: failed.problem })
  await stopRunNow(run, failed ? 'needs-attention' : outcome, ports)
}

function isInEffect(run: RunRecord, id: string): boolean {
  const record = stepRecordOf(run, id)
  return mayHaveChanged(record) && record.state !== 'undone'
}

/**
 * Prepares a retry, which has to create the removed object again and repeat the steps that worked on it and have no
 * undo.
 */
function markReverted(run: RunRecord, { id, reverts }: Step, steps: readonly Step[]): void {
  if (reverts === undefined || !isStepFinished(stepRecordOf(run, id))) return
  const later = steps.slice(steps.findIndex((step) => step.id === reverts))
  for (const step of later.filter(
    (other) => !other.always && (other.id === reverts || other.undo === 'nothing-to-undo'),
  ))
    transitionStep(stepRecordOf(run, step.id), { kind: 'reverted' })
}
