import type { GuestRow } from '@steward/contracts'
import { type RunRecord, serverTraitsOf } from '@steward/runbooks'

/** Whether a run that has lost a node needs no decision any more, such as a migration whose guest has arrived. */
export function hasReachedGoal(
  { runbook, state, problem, input, undoing }: Pick<RunRecord, 'runbook' | 'state' | 'problem' | 'input' | 'undoing'>,
  guestOf: (vmid: string) => GuestRow | undefined,
): boolean {
  if (state !== 'needs-attention' || problem?.key !== 'engine.node-offline' || undoing) return false
  return serverTraitsOf(runbook).hasReachedGoal?.(input, guestOf) ?? false
}
