import { plan } from '@steward/causes/repairs'
import { isHaDisarmed } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf, haServicesOf } from '../../helpers/ha.ts'
import { guestSubject } from '../../helpers/guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { listOf } from '../../helpers/topology.ts'

/**
 * Reports HA that was left disarmed. The state "standby" is fine: it only means that there are no guests to protect
 * yet.
 */
export const haDisarmed = defineRule({
  id: 'ha-disarmed',
  area: 'ha',
  severity: 'warning',
  traits: { stopsHa: true },
  causedBy: [],
  effects: { warns: ['stops-node'], scope: 'cluster' },
  needs: ['ha'],
  wants: ['guests'],
  // HA is disarmed on purpose for maintenance, so this is only a problem once it seems forgotten.
  confirmSec: 3600,
  fix: 'arm-ha',
  repairs: [plan('arm-ha', 'ha-arm', () => ({}))],
  check: ({ ha, guests: rows }) => {
    const row = ha.value.find((item) => item.type === 'fencing')
    if (!isHaDisarmed(ha.value)) return []
    const services = activeHaServicesOf(ha.value)
    // Such a guest went off with its node, and neither HA nor its start at boot will start it.
    const waiting = listOf(rows).filter(
      ({ id, state, lostWithNode }) =>
        state === 'stopped' &&
        haServicesOf(ha.value).some(
          (service) =>
            service.vmid === id && service.request_state === 'started' && (lostWithNode || service.state === 'freeze'),
        ),
    )
    return [
      {
        subject: { kind: 'cluster', id: 'ha-armed' },
        ...(waiting.length > 0 && {
          isConfirmed: true,
          impact: 'outage' as const,
          explains: waiting.map((guest) => guestSubject(guest)),
        }),
        params: {
          guests: services.length,
          state: row?.['armed-state'] ?? '',
          ...(waiting.length > 0 && {
            context: 'stopped',
            names: joinSorted(waiting.map(({ id, name }) => name ?? id)),
          }),
        },
        evidence: [evidenceFrom(ha, 'armed-state', row?.['armed-state']), evidenceFrom(ha, 'status', row?.status)],
      },
    ]
  },
})
