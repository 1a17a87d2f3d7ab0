import { form } from '@steward/causes/repairs'
import { bootDevices } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf } from '../../helpers/cloud-init.ts'
import { dataDisksOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { gib } from '../../helpers/numbers.ts'

const enough = 4 * 1024 ** 3

/**
 * Cloud images are two or three gigabytes and grow with the disk at boot. A disk that was never enlarged is full within
 * days.
 */
export const cloudInitDiskTiny = defineRule({
  id: 'cloud-init-disk-tiny',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  fix: 'grow-cloud-disk',
  repairs: [form('resize-disk', 'guest-disk-grow', { vmid: 'vmid', disk: 'disk' })],
  check: (facts) =>
    cloudInitVmsOf(facts).flatMap((item) => {
      const disks = dataDisksOf(item.config).filter((disk) => disk.storage !== null)
      const order = bootDevices(item.config.values)
      const first = order.flatMap((key) => disks.filter((disk) => disk.key === key))[0]
      // Without a boot order, the system disk is only known if there is a single disk.
      const system = first ?? (disks.length === 1 ? disks[0] : undefined)
      if (!system || system.size === null || system.size === 0 || system.size >= enough) return []
      return [guestMatch(item, [system.key], { params: { disk: system.key, size: gib(system.size) } })]
    }),
})
