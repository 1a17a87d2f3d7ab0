import { defineRule } from '../../engine/define-rule.ts'
import { isOn } from '@steward/pve-format'
import { countOf } from '../../helpers/guest-config.ts'
import { foundIn } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const several = scanVms(({ values }) => {
  const sockets = countOf(values['sockets'], 1)
  return sockets === null || sockets < 2 || isOn(values['numa']) ? null : sockets
})

/** Sockets only matter for licences and, with NUMA enabled, for the location of memory. Otherwise cores do the same. */
export const socketsMany = defineRule({
  id: 'sockets-many',
  area: 'guest',
  severity: 'notice',
  needs: ['guests', 'guestConfigs'],
  fix: 'size-guest',
  check: (facts) =>
    several(facts).map(({ item, held: sockets }) =>
      foundIn(item, ['sockets', 'cores', 'numa'], { params: { sockets } }),
    ),
})
