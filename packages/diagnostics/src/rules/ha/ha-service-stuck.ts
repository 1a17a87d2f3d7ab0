import { plan, showHa, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { haServicesOf } from '../../helpers/ha.ts'

const passing = new Set(['fence', 'recovery', 'migrate', 'relocate'])

/**
 * Reports an HA service that stays in a transitional state. Fencing takes about two minutes, and a migration as long as
 * its task runs.
 */
export const haServiceStuck = defineRule({
  id: 'ha-service-stuck',
  area: 'ha',
  severity: 'warning',
  traits: { isOftenBrief: true },
  causedBy: ['ha', 'guest-start', 'storage-access'],
  needs: ['ha', 'tasks'],
  confirmSec: 600,
  fix: 'unstick-ha',
  repairs: [
    showHa,
    plan('disable-in-ha', 'ha-edit', (context) =>
      context.values['state'] === 'recovery' ? { sid: valueOf(context, 'sid'), state: 'disabled' } : null,
    ),
  ],
  check: ({ ha, tasks }) => {
    const moving = new Set(
      tasks.value.flatMap((task) =>
        task.state === 'running' && !task.unconfirmed && task.type.endsWith('migrate') ? [task.subject] : [],
      ),
    )
    return haServicesOf(ha.value)
      .filter((service) => passing.has(service.state ?? '') && !moving.has(service.vmid))
      .map((service) => ({
        subject: service.subject,
        params: { guest: service.vmid, sid: service.sid, state: service.state ?? '', node: service.node ?? '–' },
        evidence: [evidenceFrom(ha, `${service.sid} state`, service.state), evidenceFrom(ha, 'node', service.node)],
      }))
  },
})
