import { fixSettings } from '@steward/causes/repairs'
import { isSettingEnabled } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { cpuTypeOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const onDefault = scanVms((config) => {
  const { values } = config
  if ((values['arch'] ?? 'x86_64') !== 'x86_64' || !isSettingEnabled(values, 'kvm')) return null
  // A CPU type in the raw QEMU arguments overrides the configured one.
  if ((values['args'] ?? '').includes('-cpu')) return null
  return (cpuTypeOf(config) ?? 'kvm64') === 'kvm64' ? true : null
})

/**
 * kvm64 is PVE's default CPU type, so the API and old versions create VMs with it. It lacks AES and all newer features.
 */
export const cpuKvm64 = defineRule({
  id: 'cpu-kvm64',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-cpu'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'choose-cpu-type',
  repairs: [fixSettings],
  learnMore: 'https://pve.proxmox.com/wiki/QEMU/KVM_Virtual_Machines#qm_cpu',
  check: (facts) => onDefault(facts).map(({ item }) => guestMatch(item, ['cpu'])),
})
