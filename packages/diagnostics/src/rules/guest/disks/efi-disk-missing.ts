import { form, withValues } from '@steward/causes/repairs'
import { defineRule } from '../../../engine/define-rule.ts'
import { guestMatch } from '../../../helpers/inspected-guests.ts'
import { scanVms } from '../../../helpers/scan-configs.ts'

const without = scanVms(({ values }) => (values['bios'] === 'ovmf' && values['efidisk0'] === undefined ? true : null))

/**
 * A UEFI guest without an EFI disk loses its boot entries at every stop. PVE warns: "no efidisk configured! Using
 * temporary efivars disk."
 */
export const efiDiskMissing = defineRule({
  id: 'efi-disk-missing',
  area: 'guest',
  severity: 'warning',
  causedBy: ['guest-boot', 'guest-disks'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  fix: 'add-firmware-disks',
  repairs: [
    withValues(() => ({ drive: 'efi' }), form('add-efi-disk', 'guest-system-drive', { vmid: 'vmid', drive: 'drive' })),
  ],
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#qm_bios_and_uefi',
  check: (facts) => without(facts).map(({ item }) => guestMatch(item, ['bios', 'efidisk0'])),
})
