import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf } from '../../helpers/cloud-init.ts'
import { guestMatch, isLinux } from '../../helpers/inspected-guests.ts'

/** Most cloud images use a serial port as their first console; some panic at the first boot without one. */
export const cloudInitSerialMissing = defineRule({
  id: 'cloud-init-serial-missing',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['guest-devices'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'add-serial-console',
  repairs: [fixSettings],
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter((item) => isLinux(item) && !Object.keys(item.config.values).some((key) => /^serial\d$/.test(key)))
      .map((item) => guestMatch(item, ['serial0', item.drive.key])),
})
