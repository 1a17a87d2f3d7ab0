import { defineRule } from '../../../engine/define-rule.ts'
import { foundIn } from '../../../helpers/inspected-guests.ts'
import { scanVms } from '../../../helpers/scan-configs.ts'

const without = scanVms(({ values }) => (values['bios'] === 'ovmf' && values['efidisk0'] === undefined ? true : null))

/** "no efidisk configured! Using temporary efivars disk.": boot entries are lost with every stop. */
export const efiDiskMissing = defineRule({
  id: 'efi-disk-missing',
  area: 'guest',
  severity: 'warning',
  effects: 'none',
  needs: ['guests', 'guestConfigs'],
  fix: 'add-firmware-disks',
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#qm_bios_and_uefi',
  check: (facts) => without(facts).map(({ item }) => foundIn(item, ['bios', 'efidisk0'])),
})
