import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { isPveTrue } from '@steward/pve-format'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const sharing = scanVms((config) =>
  config.values['scsihw'] === 'virtio-scsi-single'
    ? null
    : nullIfEmpty(
        dataDisksOf(config).flatMap((disk) =>
          disk.bus === 'scsi' && isPveTrue(disk.options['iothread']) ? [disk.key] : [],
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
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'adjust-disk-options',
  repairs: [fixSettings],
  check: (facts) =>
    sharing(facts).map(({ item, held: keys }) =>
      guestMatch(item, [...keys, 'scsihw'], { params: { disks: joinSorted(keys) } }),
    ),
})
