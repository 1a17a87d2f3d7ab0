import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { isPveTrue } from '@steward/pve-format'
import { parseCountSetting } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const several = scanVms(({ values }) => {
  const sockets = parseCountSetting(values['sockets'], 1)
  return sockets === null || sockets < 2 || isPveTrue(values['numa']) ? null : sockets
})

/** Sockets only matter for licences and, with NUMA enabled, for the location of memory. Otherwise cores do the same. */
export const socketsMany = defineRule({
  id: 'sockets-many',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-cpu'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'size-guest',
  repairs: [fixSettings],
  check: (facts) =>
    several(facts).map(({ item, held: sockets }) =>
      guestMatch(item, ['sockets', 'cores', 'numa'], { params: { sockets } }),
    ),
})
