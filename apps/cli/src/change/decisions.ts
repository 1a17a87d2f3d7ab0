import type { RunReply, RunState } from '@steward/contracts'

/** The values of `--decide`, with the flag that offers each and the state that it aims at. */
export const decisions = {
  confirm: { offeredBy: 'confirm', goal: 'succeeded' },
  retry: { offeredBy: 'retry', goal: 'succeeded' },
  undo: { offeredBy: 'undo', goal: 'undone' },
  cancel: { offeredBy: 'cancel', goal: 'cancelled' },
  'give-up': { offeredBy: 'giveUp', goal: 'given-up' },
} as const satisfies Record<string, { offeredBy: keyof RunReply['may']; goal: RunState }>
export type Decision = keyof typeof decisions
