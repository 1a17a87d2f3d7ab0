import type { GuestUpdateOutcome, TranslatableMessage } from '@steward/contracts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import type { Step } from '../step.ts'
import { isUpdateFailure, resultOfUpdate } from './report.ts'
import { reportOf, type Update } from './update-context.ts'

/** The run succeeds, but with a warning. */
const warnings: readonly GuestUpdateOutcome[] = ['updated-unchecked', 'held-back']

/** The run's page and lists show this step's message as the result. */
export function resultStep(update: Update, successes: readonly GuestUpdateOutcome[] = ['updated', 'up-to-date']): Step {
  const unless =
    (outcomes: readonly GuestUpdateOutcome[]) =>
    async (pve: PveReader): Promise<TranslatableMessage | null> => {
      const { outcome, says } = resultOfUpdate(await reportOf(update, pve))
      return outcomes.includes(outcome) ? null : says
    }
  return {
    id: 'result',
    title: say('guest-update.step-result'),
    act: null,
    verify: unless(successes),
    abortReason: unless([...successes, ...warnings]),
    waitSec: 0,
    optional: true,
    remark: unless([]),
    endsAs: (problem) =>
      problem.key.endsWith('.result-rolled-back') ? 'undone' : isUpdateFailure(problem) ? 'partly' : null,
    undo: 'nothing-to-undo',
  }
}
