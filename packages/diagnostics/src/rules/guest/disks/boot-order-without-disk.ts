import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { analyzeBootOrder } from '../../../helpers/boot-order.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const disksPassedOver = scanVms((config) => {
  const plan = analyzeBootOrder(config)
  // If a boot device is missing, that is the cause, and another rule reports it.
  if (!plan || plan.boots || plan.missing.length > 0) return null
  return nullIfEmpty(dataDisksOf(config).flatMap((disk) => (disk.storage === null ? [] : [disk.key])))
})

/** A guest that would not boot from any of its disks: it waits for the network or shows "No bootable device". */
export const bootOrderWithoutDisk = defineRule({
  id: 'boot-order-without-disk',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-boot', 'guest-disks'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'fix-boot-order',
  repairs: [plan('fix', 'guest-boot-order', ({ vmid }) => ({ vmid }))],
  check: (facts) =>
    disksPassedOver(facts).map(({ item, held: keys }) =>
      guestMatch(item, ['boot', ...keys], { params: { disks: joinSorted(keys) } }),
    ),
})
