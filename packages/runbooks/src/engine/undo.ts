import { say } from '../say.ts'
import type { Step } from '../step.ts'
import type { EnginePorts } from './ports.ts'
import { mayHaveChanged, type RunRecord } from './record.ts'
import { commitStep, stepRecordOf, stopRun } from './states.ts'
import { transition } from './transition.ts'
import { undoStep } from './undo-step.ts'

/**
 * Undoes steps, starting with the last one that was sent: the failed step may be half done, so it is undone too. Steps
 * that cannot be undone are kept and reported; a failed undo stops it.
 *
 * `run.undoing` is saved before this is called, so after a restart or a pause `advanceRun` comes here again. No position
 * is stored: the loop starts over, skips the steps that are saved as undone, and `undoStep` continues the next one.
 */
export async function undoRun(run: RunRecord, steps: readonly Step[], ports: EnginePorts): Promise<void> {
  let hasKeptSteps = false
  for (const step of steps.toReversed()) {
    const record = stepRecordOf(run, step.id)
    if (!mayHaveChanged(record) || step.undo === 'nothing-to-undo' || record.state === 'undone') continue
    const context = { run, steps, step, record, ports }
    if (record.state === 'failed' && (await step.isUnchanged?.(ports.proof))) {
      await commitStep(context, { kind: 'found-unchanged' })
    } else if ('notPossible' in step.undo) {
      await commitStep(context, { kind: 'undo-impossible', problem: step.undo.notPossible })
      hasKeptSteps = true
    } else if ((await undoStep({ ...context, undo: step.undo })) === 'halted') return
  }
  if (hasKeptSteps) transition(run, { kind: 'problem', problem: say('engine.kept') })
  await stopRun(run, hasKeptSteps ? 'needs-attention' : 'undone', ports)
}
