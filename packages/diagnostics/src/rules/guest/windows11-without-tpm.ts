import { form, withValues } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const without = scanVms(({ values }) =>
  values['ostype'] === 'win11' && values['tpmstate0'] === undefined ? true : null,
)

/** PVE's type "win11" also covers servers from 2022 on, which need no TPM, so this is only a notice. */
export const windows11WithoutTpm = defineRule({
  id: 'windows11-without-tpm',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-boot', 'guest-disks'],
  needs: ['guests', 'guestConfigs'],
  fix: 'add-firmware-disks',
  repairs: [
    withValues(() => ({ drive: 'tpm' }), form('add-tpm', 'guest-system-drive', { vmid: 'vmid', drive: 'drive' })),
  ],
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#qm_tpm',
  check: (facts) => without(facts).map(({ item }) => guestMatch(item, ['ostype', 'tpmstate0', 'bios'])),
})
