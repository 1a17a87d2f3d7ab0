import type { Step } from '../step.ts'
import type { Ports } from './ports.ts'
import { isFinished, mayHaveChanged, updateStep, type RunRecord, type StopState } from './record.ts'
import { pause, recordOf, stopNow } from './states.ts'
import { doStep } from './step.ts'
import { close } from './step-end.ts'
import { transition } from './transition.ts'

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
  { outcome, ports }: { outcome: StopState; ports: Ports },
): Promise<void> {
  const always = steps.filter((step) => step.always)
  for (const step of always) {
    const record = recordOf(run, step.id)
    if (isFinished(record) || record.state === 'failed') continue
    const doing = { run, step, record, ports }
    const isNeedless = step.reverts !== undefined && !isInEffect(run, step.reverts)
    const result = await (isNeedless ? close(doing, 'skipped') : doStep(doing))
    if (result.kind === 'paused') return pause(run, result.pausedFor, ports)
  }
  for (const step of always) markReverted(run, step, steps)
  const failed = always.map(({ id }) => recordOf(run, id)).find(({ state }) => state === 'failed')
  if (failed) transition(run, { kind: 'problem', problem: failed.problem })
  await stopNow(run, failed ? 'needs-attention' : outcome, ports)
}

function isInEffect(run: RunRecord, id: string): boolean {
  const record = recordOf(run, id)
  return mayHaveChanged(record) && record.state !== 'undone'
}

/**
 * Prepares a retry, which has to create the removed object again and repeat the steps that worked on it and have no
 * undo.
 */
function markReverted(run: RunRecord, { id, reverts }: Step, steps: readonly Step[]): void {
  if (reverts === undefined || !isFinished(recordOf(run, id))) return
  const later = steps.slice(steps.findIndex((step) => step.id === reverts))
  for (const step of later.filter((one) => !one.always && (one.id === reverts || one.undo === 'nothing-to-undo'))) {
    const record = recordOf(run, step.id)
    if (record.state === 'done') updateStep(record, { state: 'undone', proven: false })
  }
}
