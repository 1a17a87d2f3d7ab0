import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { analyzeBootOrder } from '../../../helpers/boot-order.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms } from '../../../helpers/scan-configs.ts'

const gone = scanVms((config) => {
  const plan = analyzeBootOrder(config)
  const missing = plan?.missing.filter((device) => /^[a-z]+\d+$/.test(device)) ?? []
  return plan && missing.length > 0 ? { missing, boots: plan.boots } : null
})

/** PVE skips boot devices that do not exist, so a missing one matters most if no other device can boot. */
export const bootOrderDeviceMissing = defineRule({
  id: 'boot-order-device-missing',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-boot', 'guest-disks'],
  effects: { warns: ['starts-guest'] },
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'fix-boot-order',
  repairs: [plan('fix', 'guest-boot-order', ({ vmid }) => ({ vmid }))],
  check: (facts) =>
    gone(facts).map(({ item, held: { missing, boots } }) =>
      guestMatch(item, ['boot', ...missing], {
        params: { devices: joinSorted(missing) },
        severity: boots ? 'notice' : 'warning',
      }),
    ),
})
