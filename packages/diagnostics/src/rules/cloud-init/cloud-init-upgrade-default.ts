import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { cloudInitVmsOf, customSnippetsOf } from '../../helpers/cloud-init.ts'
import { guestMatch, isLinux } from '../../helpers/inspected-guests.ts'

/**
 * By default, PVE lets cloud-init install all upgrades at the first boot; meanwhile no other packages can be installed.
 */
export const cloudInitUpgradeDefault = defineRule({
  id: 'cloud-init-upgrade-default',
  area: 'cloud-init',
  severity: 'notice',
  causedBy: ['cloud-init'],
  offIn: ['home'],
  needs: ['guests', 'guestConfigs'],
  fix: 'choose-cloud-init-upgrades',
  repairs: [fixSettings],
  check: (facts) =>
    cloudInitVmsOf(facts)
      .filter((item) => isLinux(item) && item.config.values['ciupgrade'] === undefined)
      .filter(({ config }) => customSnippetsOf(config)['user'] === undefined)
      .map((item) => guestMatch(item, ['ciupgrade', item.drive.key])),
})
