import { plan } from '@steward/causes/repairs'
import { isHaDisarmed } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf } from '../../helpers/ha.ts'

/**
 * Reports HA that was left disarmed. The state "standby" is fine: it only means that there are no guests to protect
 * yet.
 */
export const haDisarmed = defineRule({
  id: 'ha-disarmed',
  area: 'ha',
  severity: 'warning',
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha'],
  // HA is disarmed on purpose for maintenance, so this is only a problem once it seems forgotten.
  confirmSec: 3600,
  fix: 'arm-ha',
  repairs: [plan(['Arm HA', '启用 HA'], 'ha-arm', () => ({}))],
  check: ({ ha }) => {
    const row = ha.value.find((item) => item.type === 'fencing')
    if (!isHaDisarmed(ha.value)) return []
    const guests = activeHaServicesOf(ha.value).length
    return [
      {
        subject: { kind: 'cluster', id: 'ha-armed' },
        params: { guests, state: row?.['armed-state'] ?? '' },
        evidence: [evidenceFrom(ha, 'armed-state', row?.['armed-state']), evidenceFrom(ha, 'status', row?.status)],
      },
    ]
  },
})
