import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { dataDisksOf } from '../../../helpers/guest-config.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { joinSorted } from '../../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../../helpers/scan-configs.ts'

const unsafe = scanVms((config) =>
  nullIfEmpty(dataDisksOf(config).flatMap((disk) => (disk.options['cache'] === 'unsafe' ? [disk.key] : []))),
)

/** With `cache=unsafe`, QEMU ignores the guest's flush requests, so its file system journal protects nothing. */
export const diskCacheUnsafe = defineRule({
  id: 'disk-cache-unsafe',
  area: 'guest',
  severity: 'warning',
  impact: 'advice',
  causedBy: ['guest-disks'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'adjust-disk-options',
  repairs: [fixSettings],
  alsoRepairedBy: ['guest-disk-options'],
  learnMore: 'https://pve.proxmox.com/wiki/Performance_Tweaks#Disk_Cache',
  check: (facts) =>
    unsafe(facts).map(({ item, held: keys }) => guestMatch(item, keys, { params: { disks: joinSorted(keys) } })),
})
