import type { TranslatableMessage } from '@steward/contracts'
import type { Step } from '../../step.ts'

export type StartStep = Omit<Step, 'undo' | 'always'>

/** A step that only waits, and shows meanwhile what it waits for. */
export function waitStep(step: Omit<StartStep, 'act' | 'progress'>): StartStep {
  let last: TranslatableMessage | null = null
  return { ...step, act: null, verify: async (pve) => (last = await step.verify(pve, null)), progress: () => last }
}
