import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { isPveTrue, type Disk } from '@steward/pve-format'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { scanConfigs, nullIfEmpty } from '../../../helpers/scan-configs.ts'

/**
 * Backups include a VM's disks by default, but a container's mount points only if enabled. They always include a
 * container's root disk, and never bind mounts.
 */
const isLeftOut = ({ bus, storage, options }: Disk) => {
  if (storage === null || bus === 'rootfs') return false
  return bus === 'mp' ? !isPveTrue(options['backup']) : /^(0|off|no)$/.test(options['backup'] ?? '')
}

const leftOut = scanConfigs((config) =>
  nullIfEmpty(dataDisksOf(config).flatMap((disk) => (isLeftOut(disk) ? [disk.key] : []))),
)

export const diskExcludedFromBackup = defineRule({
  id: 'disk-excluded-from-backup',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  fix: 'sort-out-disks',
  repairs: [fixSettings],
  check: (facts) =>
    leftOut(facts).map(({ item, held: keys }) => guestMatch(item, keys, { params: { disks: joinSorted(keys) } })),
})
