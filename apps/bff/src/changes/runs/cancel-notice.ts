import { propertiesOf, type TranslatableMessage } from '@steward/contracts'
import { say, wasSent, type RunRecord } from '@steward/runbooks'

/** The warning for an update that was cancelled halfway; null for any other run. */
export function cancelledUpdateNotice({ runbook, state, steps, input }: RunRecord): TranslatableMessage | null {
  if (state !== 'cancelled') return null
  const hasSent = (id: string) => steps.some((step) => step.id === id && wasSent(step))
  if (runbook === 'guest-update' && hasSent('install')) return say('guest-update.cancelled-unchecked')
  if (runbook === 'application-update' && hasSent('install')) return say('application.cancelled')
  if (runbook === 'node-update' && hasSent('mode') && !hasSent('mode-end'))
    return say('update.cancelled-in-maintenance', { node: String(propertiesOf(input).node) })
  return null
}
