import type { RunReply, RunStepView } from '@steward/contracts'

export type StageState = 'done' | 'now' | 'wait' | 'failed' | 'unconfirmed'

const isFinished = ({ state }: RunStepView): boolean => state === 'done' || state === 'skipped'

/** The state of a stage, from its steps. One whose wait ran out has not been seen to succeed. */
export function stageStateOf(ids: readonly string[], run: Pick<RunReply, 'steps' | 'state'>): StageState {
  const steps = run.steps.filter(({ id }) => ids.includes(id))
  if (steps.some(({ state }) => state === 'failed')) return 'failed'
  // A run that has succeeded has checked everything again at its end.
  if (steps.every(isFinished))
    return run.state !== 'succeeded' && steps.some(({ unanswered }) => unanswered) ? 'unconfirmed' : 'done'
  return steps.some(({ state }) => state !== 'waiting') ? 'now' : 'wait'
}
