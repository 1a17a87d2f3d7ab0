import type { Step } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import { mayHaveChanged, type RunRecord } from './record.ts'
import { stepRecordOf } from './states.ts'
import { undoDefinitionOf } from './step-end.ts'
import { undoStep } from './undo-step.ts'

/** Whether a later step removes this step's result, but would not run after a failure or a cancel. */
const isTemporary = ({ id }: Step, steps: readonly Step[]): boolean =>
  steps.some(({ always, reverts }) => !always && reverts === id)

/** Whether a step's result outlasts the run. Temporary steps, and those that revert them, leave nothing to decide. */
export const outlastsRun = (step: Step, steps: readonly Step[]): boolean =>
  !isTemporary(step, steps) && step.reverts === undefined

/**
 * Undoes the temporary steps of a run that stops early, before it ends or waits for a decision. Returns false if that
 * did not succeed: the run then waits, or reports the failed undo.
 *
 * `run.undoing` is not set for this. After a restart the run comes back here through `wasStopping`, or because it is
 * still being cancelled.
 */
export async function undoTemporarySteps(run: RunRecord, steps: readonly Step[], ports: EnginePorts): Promise<boolean> {
  for (const step of steps.toReversed()) {
    const [record, undo] = [stepRecordOf(run, step.id), undoDefinitionOf(step)]
    if (!isTemporary(step, steps) || !undo || !mayHaveChanged(record) || record.state === 'undone') continue
    if (steps.some(({ id, reverts }) => reverts === step.id && stepRecordOf(run, id).state === 'done')) continue
    // The run's problem is saved first: after a crash it shows that the run was stopping.
    await ports.save(run)
    if ((await undoStep({ run, steps: [step], step, record, undo, ports })) === 'halted') return false
  }
  return true
}

/** Whether the run had failed, and was interrupted while its temporary steps were being undone. */
export const wasStopping = (run: RunRecord, steps: readonly Step[]): boolean =>
  run.problem !== null &&
  !run.undoing &&
  steps.some((step) => isTemporary(step, steps) && mayHaveChanged(stepRecordOf(run, step.id)))
