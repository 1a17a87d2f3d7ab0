import { editOptions } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf, customSnippetsOf } from '../../helpers/cloud-init.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'

/** PVE passes the name up to the first dot to cloud-init as the host name. The full name is only used as the FQDN. */
export const nameWithDot = defineRule({
  id: 'name-with-dot',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-name'],
  needs: ['guests', 'guestConfigs'],
  fix: 'rename-guest',
  repairs: [editOptions],
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter(({ config }) => customSnippetsOf(config)['user'] === undefined)
      .flatMap((item) => {
        const name = item.config.values['name'] ?? ''
        const host = name.split('.')[0] ?? ''
        return host === '' || host === name ? [] : [guestMatch(item, ['name'], { params: { name, host } })]
      }),
})
