import { plan, showHa, valueOf } from '@steward/causes/repairs'
import type { GuestWithoutMetrics } from '@steward/contracts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { activeHaServicesOf, type HaService } from '../../helpers/ha.ts'

/**
 * An HA task that ended with "OK" proves nothing: the guest changes 10 to 20 s later, or never if its manager is dead.
 */
export const haRequestUnfulfilled = defineRule({
  id: 'ha-request-unfulfilled',
  area: 'ha',
  severity: 'warning',
  traits: { isOftenBrief: true },
  causedBy: ['ha', 'guest-start', 'storage-access'],
  needs: ['ha', 'guests'],
  confirmSec: 180,
  fix: 'unstick-ha',
  repairs: [
    showHa,
    plan('let-ha-ignore-it', 'ha-edit', (context) => ({
      sid: valueOf(context, 'sid'),
      state: 'ignored',
    })),
  ],
  check: ({ ha, guests }) =>
    activeHaServicesOf(ha.value).flatMap((service) => {
      const guest = guests.value.find((row) => row.id === service.vmid)
      if (!guest || guest.unknown !== null || guest.template || !differs(service, guest)) return []
      return [
        {
          subject: service.subject,
          params: {
            guest: service.vmid,
            sid: service.sid,
            wanted: service.request_state ?? '',
            state: guest.state,
            node: service.node ?? guest.node,
          },
          evidence: [
            evidenceFrom(ha, `${service.sid} request_state`, service.request_state),
            evidenceFrom(ha, `${service.sid} state`, service.state),
            evidenceFrom(guests, 'run state', guest.rawState),
          ],
        },
      ]
    }),
})

/** These states are reported by other rules, or exist on purpose. */
const elsewhere = new Set(['error', 'freeze', 'deleting', 'fence', 'recovery', 'migrate', 'relocate'])
function differs(service: HaService, guest: GuestWithoutMetrics): boolean {
  if (elsewhere.has(service.state ?? '')) return false
  if (service.request_state === 'started') return guest.state === 'stopped'
  return (service.request_state === 'stopped' || service.request_state === 'disabled') && guest.state === 'running'
}
