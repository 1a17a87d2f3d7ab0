import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const joined = scanVms(({ values }) => (/[^\s,],+[^\s,]/.test(values['nameserver'] ?? '') ? true : null))

/** Name servers must be separated by spaces. PVE accepts a comma, but then writes both as one invalid address. */
export const cloudInitNameserverComma = defineRule({
  id: 'cloud-init-nameserver-comma',
  area: 'cloud-init',
  severity: 'warning',
  causedBy: ['guest-network'],
  needs: ['guests', 'guestConfigs'],
  impact: 'advice',
  templates: 'too',
  fix: 'fix-cloud-init-network',
  repairs: [fixSettings],
  alsoRepairedBy: ['guest-cloudinit-settings'],
  check: (facts) => joined(facts).map(({ item }) => guestMatch(item, ['nameserver'])),
})
