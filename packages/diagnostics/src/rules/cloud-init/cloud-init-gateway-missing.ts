import { editCloudInit, editOptions } from '@steward/causes/repairs'
import { parseCidr } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { vmsWithGeneratedNetwork } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'

/** One default route is enough: a second interface should not have a gateway. */
export const cloudInitGatewayMissing = defineRule({
  id: 'cloud-init-gateway-missing',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  fix: 'mend-cloud-init-network',
  repairs: [editCloudInit, editOptions],
  check: (facts) =>
    vmsWithGeneratedNetwork(facts).flatMap((item) => {
      const fixed = item.ipConfigs.filter(({ ip }) => parseCidr(ip) !== null)
      const hasWayOut = item.ipConfigs.some(
        ({ ip, gw, ip6, gw6 }) => gw || gw6 || ip === 'dhcp' || ip6 === 'dhcp' || ip6 === 'auto',
      )
      if (fixed.length === 0 || hasWayOut) return []
      return [
        guestMatch(
          item,
          fixed.map(({ key }) => key),
        ),
      ]
    }),
})
