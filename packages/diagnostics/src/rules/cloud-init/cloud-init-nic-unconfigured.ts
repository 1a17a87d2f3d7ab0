import { editCloudInit, editOptions } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { vmsWithGeneratedNetwork } from '../../helpers/cloud-init.ts'
import { networkCardsOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * According to PVE's manual, an interface without `ipconfig` uses DHCP. In fact, cloud-init gets no configuration for
 * it.
 */
export const cloudInitNicUnconfigured = defineRule({
  id: 'cloud-init-nic-unconfigured',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  templates: 'too',
  fix: 'fix-cloud-init-network',
  repairs: [editCloudInit, editOptions],
  check: (facts) =>
    vmsWithGeneratedNetwork(facts).flatMap((item) => {
      const set = new Set(item.ipConfigs.map(({ index }) => `net${index}`))
      const bare = networkCardsOf(item.config).flatMap(({ key }) => (set.has(key) ? [] : [key]))
      if (set.size === 0 || bare.length === 0) return []
      return [
        guestMatch(item, [...bare, ...item.ipConfigs.map(({ key }) => key)], { params: { nics: joinSorted(bare) } }),
      ]
    }),
})
