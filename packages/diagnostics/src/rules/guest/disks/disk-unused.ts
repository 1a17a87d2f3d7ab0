import { editHardware } from '@steward/causes/repairs'
import { isCloudInitVolume } from '@steward/pve-format'
import { defineRule } from '../../../engine/define-rule.ts'
import { disksOf } from '../../../helpers/guest-config.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanConfigs, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const unused = scanConfigs((config) =>
  nullIfEmpty(
    disksOf(config).flatMap((disk) =>
      disk.role === 'unused' && disk.storage !== null && !isCloudInitVolume(disk.volume) ? [disk.key] : [],
    ),
  ),
)

/** A detached disk stays in the configuration as "unused", takes space, and is not in backups. */
export const diskUnused = defineRule({
  id: 'disk-unused',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  fix: 'sort-out-disks',
  repairs: [editHardware],
  check: (facts) =>
    unused(facts).map(({ item, held: keys }) =>
      guestMatch(item, keys, { params: { disks: joinSorted(keys), count: keys.length } }),
    ),
})
