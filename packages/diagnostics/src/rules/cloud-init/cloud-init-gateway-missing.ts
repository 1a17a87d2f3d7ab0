import { editCloudInit, editOptions } from '@steward/causes/repairs'
import { addressFaultsOf } from '@steward/verdicts/dependencies'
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
  fix: 'fix-cloud-init-network',
  repairs: [editCloudInit, editOptions],
  check: (facts) =>
    vmsWithGeneratedNetwork(facts).flatMap((item) => {
      const keys = addressFaultsOf(item.config.values).flatMap(({ id, card }) =>
        id === 'gateway-missing' ? card.addressKey : [],
      )
      return keys.length === 0 ? [] : [guestMatch(item, keys)]
    }),
})
