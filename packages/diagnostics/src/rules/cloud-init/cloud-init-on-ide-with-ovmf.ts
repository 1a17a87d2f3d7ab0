import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'

/** Guests with UEFI, especially on q35, may not see an IDE drive, and small cloud kernels have no driver for it. */
export const cloudInitOnIdeWithOvmf = defineRule({
  id: 'cloud-init-on-ide-with-ovmf',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-boot', 'guest-disks'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  templates: 'too',
  fix: 'move-cloud-init-drive',
  repairs: [plan('fix', 'guest-cloudinit-move', ({ vmid }) => ({ vmid }))],
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter(({ config, drive }) => drive.bus === 'ide' && config.values['bios'] === 'ovmf')
      .map((item) => guestMatch(item, [item.drive.key, 'bios', 'machine'], { params: { drive: item.drive.key } })),
})
