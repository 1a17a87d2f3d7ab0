import { editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch, isLinux } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const emulated = scanVms((config) =>
  isLinux({ config })
    ? nullIfEmpty(dataDisksOf(config).flatMap((disk) => (disk.bus === 'ide' && disk.storage ? [disk.key] : [])))
    : null,
)

/**
 * Every Linux has VirtIO drivers, whereas an IDE disk is emulated command by command. Other operating systems may need
 * IDE.
 */
export const diskOnIde = defineRule({
  id: 'disk-on-ide',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  fix: 'adjust-disk-options',
  repairs: [editHardware],
  check: (facts) =>
    emulated(facts).map(({ item, held: keys }) => guestMatch(item, keys, { params: { disks: joinSorted(keys) } })),
})
