import { defineRule } from '../../../engine/define-rule.ts'
import { listed } from '../../../helpers/numbers.ts'
import { isOn } from '@steward/pve-format'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { foundIn } from '../../../helpers/inspected-guests.ts'
import { scanVms, some } from '../../../helpers/scan-configs.ts'

const sharing = scanVms((config) =>
  config.values['scsihw'] === 'virtio-scsi-single'
    ? null
    : some(
        dataDisksOf(config).flatMap((disk) =>
          disk.bus === 'scsi' && isOn(disk.options['iothread']) ? [disk.key] : [],
        ),
      ),
)

/**
 * One I/O thread per disk requires one controller per disk. Otherwise PVE ignores the option, and warns at each start.
 */
export const diskIothreadIneffective = defineRule({
  id: 'disk-iothread-ineffective',
  area: 'guest',
  severity: 'notice',
  needs: ['guests', 'guestConfigs'],
  fix: 'adjust-disk-options',
  check: (facts) =>
    sharing(facts).map(({ item, held: keys }) =>
      foundIn(item, [...keys, 'scsihw'], { params: { disks: listed(keys) } }),
    ),
})
