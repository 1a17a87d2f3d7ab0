import { editCloudInit, editOptions } from '@steward/causes/repairs'
import { addressFaultsOf } from '@steward/verdicts/dependencies'
import { defineRule } from '../../engine/define-rule.ts'
import { vmsWithGeneratedNetwork } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * A gateway outside the guest's subnet usually means a wrong prefix length. Some hosting providers do assign a /32
 * address with a gateway in another network.
 */
export const cloudInitGatewayOutside = defineRule({
  id: 'cloud-init-gateway-outside',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  fix: 'fix-cloud-init-network',
  repairs: [editCloudInit, editOptions],
  check: (facts) =>
    vmsWithGeneratedNetwork(facts).flatMap((item) => {
      const wrong = addressFaultsOf(item.config.values).filter(({ id }) => id === 'gateway-outside-subnet')
      if (wrong.length === 0) return []
      const keys = wrong.map(({ card }) => card.addressKey)
      const severity = wrong.every(({ cidr }) => /\/(32|128)$/.test(cidr)) ? 'notice' : 'warning'
      return [guestMatch(item, keys, { params: { keys: joinSorted(keys) }, severity })]
    }),
})
