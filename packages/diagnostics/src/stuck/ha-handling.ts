import { isMissingInput } from '../engine/rule-input.ts'
import { isHaManagerDead } from '../helpers/ha.ts'
import type { StuckInputs } from './inputs.ts'

/**
 * How HA would treat a guest now. Ignored and unknown services are not managed. `frozen` is the state after disarming.
 * While the node's manager is `dead`, requests end with "OK" but have no effect (pve-ha-manager: src/PVE/HA/Manager.pm,
 * src/PVE/API2/HA/Status.pm).
 */
export type HaHandling = 'none' | 'managed' | 'error' | 'frozen' | 'dead'

/**
 * A guest's HA state. `state` is used because it has more values than `crm_state`: "ignored", "deleting" and "clearing
 * error flag".
 */
export const haStateOf = ({ ha, guest }: Pick<StuckInputs, 'ha' | 'guest'>): string =>
  isMissingInput(ha) ? '' : (ha.service?.state ?? ha.service?.crm_state ?? guest.ha ?? '')

/** How HA would treat the guest now; null if the HA status could not be read. */
export function haHandlingOf(facts: Pick<StuckInputs, 'ha' | 'guest'>): HaHandling | null {
  const { ha } = facts
  if (isMissingInput(ha)) return null
  const state = haStateOf(facts)
  if (ha.service === null || state === 'ignored' || ha.service.request_state === 'ignored') return 'none'
  if (state === 'error') return 'error'
  if (ha.manager !== null && isHaManagerDead(ha.manager)) return 'dead'
  return state === 'freeze' ? 'frozen' : 'managed'
}
