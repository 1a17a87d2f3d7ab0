import { isCloudInitVolume } from '@steward/pve-format'
import { defineRule } from '../../../engine/define-rule.ts'
import { disksOf } from '../../../helpers/guest-config.ts'
import { foundIn } from '../../../helpers/inspected-guests.ts'
import { listed } from '../../../helpers/numbers.ts'
import { scanConfigs, some } from '../../../helpers/scan-configs.ts'

const unused = scanConfigs((config) =>
  some(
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
  needs: ['guests', 'guestConfigs'],
  fix: 'sort-out-disks',
  check: (facts) =>
    unused(facts).map(({ item, held: keys }) =>
      foundIn(item, keys, { params: { disks: listed(keys), count: keys.length } }),
    ),
})
