import { defineRule } from '../../engine/define-rule.ts'
import { networkedOf } from '../../helpers/cloud-init.ts'
import { netsOf } from '../../helpers/guest-config.ts'
import { foundIn } from '../../helpers/inspected-guests.ts'
import { listed } from '../../helpers/numbers.ts'

/**
 * According to PVE's manual, an interface without `ipconfig` uses DHCP. In fact, cloud-init gets no configuration for
 * it.
 */
export const cloudInitNicUnconfigured = defineRule({
  id: 'cloud-init-nic-unconfigured',
  area: 'cloud-init',
  severity: 'warning',
  effects: 'none',
  needs: ['guests', 'guestConfigs'],
  fix: 'mend-cloud-init-network',
  check: (facts) =>
    networkedOf(facts).flatMap((item) => {
      const set = new Set(item.ipConfigs.map(({ index }) => `net${index}`))
      const bare = netsOf(item.config).flatMap(({ key }) => (set.has(key) ? [] : [key]))
      if (set.size === 0 || bare.length === 0) return []
      return [foundIn(item, [...bare, ...item.ipConfigs.map(({ key }) => key)], { params: { nics: listed(bare) } })]
    }),
})
