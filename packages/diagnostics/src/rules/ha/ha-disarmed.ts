import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { activeOf, isDisarmed } from '../../helpers/ha.ts'

/**
 * Reports HA that was left disarmed. The state "standby" is fine: it only means that there are no guests to protect
 * yet.
 */
export const haDisarmed = defineRule({
  id: 'ha-disarmed',
  area: 'ha',
  severity: 'warning',
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha'],
  // HA is disarmed on purpose for maintenance, so this is only a problem once it seems forgotten.
  confirmSec: 3600,
  fix: 'arm-ha',
  check: ({ ha }) => {
    const row = ha.value.find((item) => item.type === 'fencing')
    if (!isDisarmed(ha.value)) return []
    const guests = activeOf(ha.value).length
    return [
      {
        subject: { kind: 'cluster', id: 'ha-armed' },
        params: { guests, state: row?.['armed-state'] ?? '' },
        evidence: [seen(ha, 'armed-state', row?.['armed-state']), seen(ha, 'status', row?.status)],
      },
    ]
  },
})
