import { editHardware } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanConfigs } from '../../helpers/scan-configs.ts'

const isNetwork = (key: string) => /^(net|hostpci|usb|lxc\.net.*)\d*$/.test(key)
const unconnected = scanConfigs(({ values, pending }) => {
  if (values['args'] !== undefined || values['lxc'] !== undefined || Object.keys(values).some(isNetwork)) return null
  return pending.some((row) => /^net\d+$/.test(row.key)) ? null : true
})

/** A passed-through device or custom QEMU arguments may provide a network that this rule cannot see. */
export const guestWithoutNetwork = defineRule({
  id: 'guest-without-network',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  fix: 'fix-guest-network',
  repairs: [editHardware],
  check: (facts) => unconnected(facts).map(({ item }) => guestMatch(item, ['net0'])),
})
