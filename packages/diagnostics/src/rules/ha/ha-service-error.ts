import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { servicesOf } from '../../helpers/ha.ts'

/** In the error state, HA neither starts, stops nor moves a guest until a user sets it to disabled. */
export const haServiceError = defineRule({
  id: 'ha-service-error',
  area: 'ha',
  severity: 'critical',
  effects: { warns: ['starts-guest', 'rolls-back-snapshot'] },
  needs: ['ha'],
  lasting: true,
  fix: 'clear-ha-error',
  learnMore: 'https://pve.proxmox.com/wiki/High_Availability#ha_manager_error_recovery',
  check: ({ ha }) =>
    servicesOf(ha.value)
      .filter((service) => service.state === 'error')
      .map((service) => ({
        subject: service.subject,
        params: { guest: service.vmid, sid: service.sid, node: service.node ?? '–' },
        evidence: [
          seen(ha, `${service.sid} state`, service.state),
          seen(ha, 'request_state', service.request_state),
          seen(ha, 'node', service.node),
        ],
      })),
})
