import { clearHaError, clearHaErrorAndStop } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { haServicesOf } from '../../helpers/ha.ts'

/** In the error state, HA neither starts, stops nor moves a guest until a user sets it to disabled. */
export const haServiceError = defineRule({
  id: 'ha-service-error',
  area: 'ha',
  severity: 'critical',
  causedBy: ['ha', 'guest-start', 'storage-access'],
  effects: { warns: ['starts-guest', 'rolls-back-snapshot'] },
  needs: ['ha'],
  lasting: true,
  impact: 'outage',
  fix: 'clear-ha-error',
  repairs: [clearHaError, clearHaErrorAndStop],
  learnMore: 'https://pve.proxmox.com/wiki/High_Availability#ha_manager_error_recovery',
  check: ({ ha }) =>
    haServicesOf(ha.value)
      .filter((service) => service.state === 'error')
      .map((service) => ({
        subject: service.subject,
        params: { guest: service.vmid, sid: service.sid, node: service.node ?? '–' },
        evidence: [
          evidenceFrom(ha, `${service.sid} state`, service.state),
          evidenceFrom(ha, 'request_state', service.request_state),
          evidenceFrom(ha, 'node', service.node),
        ],
      })),
})
