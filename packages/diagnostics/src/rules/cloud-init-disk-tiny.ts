import { bootDevices } from '@steward/pve-format'
import { cloudInitVmsOf } from '../cloud-init.ts'
import { defineRule } from '../define-rule.ts'
import { gib } from '../figures.ts'
import { dataDisksOf } from '../guest-config.ts'
import { foundIn } from '../inspected-guests.ts'

const enough = 4 * 1024 ** 3

/**
 * Cloud images have a size of two or three gigabytes and grow with the disk at boot; a disk that was never enlarged is
 * full within days.
 */
export const cloudInitDiskTiny = defineRule({
  id: 'cloud-init-disk-tiny',
  area: 'cloud-init',
  severity: 'warning',
  effects: 'none',
  needs: ['guests', 'guestConfigs'],
  fix: 'grow-cloud-disk',
  check: (facts) =>
    cloudInitVmsOf(facts).flatMap((item) => {
      const disks = dataDisksOf(item.config).filter((disk) => disk.storage !== null)
      const order = bootDevices(item.config.values)
      const first = order.flatMap((key) => disks.filter((disk) => disk.key === key))[0]
      // Without an order, the system's disk is only known if there is a single disk.
      const system = first ?? (disks.length === 1 ? disks[0] : undefined)
      if (!system || system.size === null || system.size === 0 || system.size >= enough) return []
      return [foundIn(item, [system.key], { params: { disk: system.key, size: gib(system.size) } })]
    }),
})
