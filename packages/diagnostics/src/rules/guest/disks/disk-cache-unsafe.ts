import { defineRule } from '../../../engine/define-rule.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { foundIn } from '../../../helpers/inspected-guests.ts'
import { listed } from '../../../helpers/numbers.ts'
import { scanVms, some } from '../../../helpers/scan-configs.ts'

const unsafe = scanVms((config) =>
  some(dataDisksOf(config).flatMap((disk) => (disk.options['cache'] === 'unsafe' ? [disk.key] : []))),
)

/** With `cache=unsafe`, QEMU ignores the guest's flush requests, so its file system journal protects nothing. */
export const diskCacheUnsafe = defineRule({
  id: 'disk-cache-unsafe',
  area: 'guest',
  severity: 'warning',
  effects: 'none',
  needs: ['guests', 'guestConfigs'],
  fix: 'adjust-disk-options',
  learnMore: 'https://pve.proxmox.com/wiki/Performance_Tweaks#Disk_Cache',
  check: (facts) =>
    unsafe(facts).map(({ item, held: keys }) => foundIn(item, keys, { params: { disks: listed(keys) } })),
})
