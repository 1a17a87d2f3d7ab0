import type { TranslatableMessage } from '@steward/contracts'
import { mayHaveChanged, type RunRecord } from './record.ts'
import { en } from '../messages/en.ts'
import { say } from '../say.ts'

/**
 * What is true once a run with this title has succeeded: the message `done.<title>`, or `done.<area>` for all titles of
 * an area. It takes the title's parameters, so the runs of earlier releases have one too.
 */
export function outcomeOfTitle(title: TranslatableMessage): TranslatableMessage | null {
  const key = [`done.${title.key}`, `done.${title.key.split('.')[0]}`].find(
    (candidate) => candidate in en.runs || `${candidate}_other` in en.runs,
  )
  return key === undefined ? null : { ...title, key }
}

/** The outcome of a successful run, given its steps or those of all its child runs. */
export function outcomeOf(title: TranslatableMessage, steps: RunRecord['steps']): TranslatableMessage | null {
  const wasAlreadyDone =
    steps.some(({ state, unneeded }) => state === 'skipped' && !unneeded) &&
    !steps.some((step) => step.intent !== null || step.byHand || mayHaveChanged(step))
  return wasAlreadyDone ? say('done.nothing') : outcomeOfTitle(title)
}
