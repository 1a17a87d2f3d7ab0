import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf, customSnippetsOf, ipConfigsOf } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'
import { scanVms, nullIfEmpty } from '../../helpers/scan-configs.ts'

const contradicting = scanVms((config) =>
  customSnippetsOf(config)['network'] === undefined
    ? nullIfEmpty(
        ipConfigsOf(config)
          .filter(({ ip, gw, ip6, gw6 }) => (ip === 'dhcp' && gw) || ((ip6 === 'dhcp' || ip6 === 'auto') && gw6))
          .map(({ key }) => key),
      )
    : null,
)

/** PVE accepts a gateway together with DHCP with just a warning, but generates an invalid network configuration. */
export const cloudInitGatewayWithDhcp = defineRule({
  id: 'cloud-init-gateway-with-dhcp',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  templates: 'too',
  fix: 'fix-cloud-init-network',
  repairs: [fixSettings],
  alsoRepairedBy: ['guest-cloudinit-settings'],
  check: (facts) => {
    const driven = new Set(cloudInitVmsOf(facts).map(({ guest }) => guest.id))
    return contradicting(facts).map(({ item, held: keys }) => {
      // Without a cloud-init drive, the problem only takes effect once one is added.
      const severity = driven.has(item.guest.id) ? 'warning' : 'notice'
      return guestMatch(item, keys, { params: { keys: joinSorted(keys) }, severity })
    })
  },
})
