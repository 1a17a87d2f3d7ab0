import type { TranslatableMessage } from '@steward/contracts'
import { say, type RunRecord } from '@steward/runbooks'

/** The warning for an update that was cancelled after its installation had begun; null for any other run. */
export function cancelledUpdateNotice({ runbook, state, steps }: RunRecord): TranslatableMessage | null {
  if (runbook !== 'guest-update' || state !== 'cancelled') return null
  return steps.some(({ id, tries }) => id === 'install' && tries > 0) ? say('guest-update.cancelled-unchecked') : null
}
