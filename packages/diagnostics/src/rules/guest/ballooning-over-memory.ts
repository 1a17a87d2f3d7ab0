import { fixSettings } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { parseCountSetting, memoryMibOf } from '../../helpers/guest-config.ts'
import { guestMatch } from '../../helpers/inspected-guests.ts'
import { scanVms } from '../../helpers/scan-configs.ts'

const overfull = scanVms((config) => {
  const balloon = parseCountSetting(config.values['balloon'], 0)
  const memory = memoryMibOf(config)
  return balloon === null || memory === null || memory === 0 || balloon <= memory ? null : { balloon, memory }
})

/**
 * PVE refuses a balloon target above the memory size ("balloon value too large"), but a hand-edited file can have one.
 */
export const ballooningOverMemory = defineRule({
  id: 'ballooning-over-memory',
  area: 'guest',
  severity: 'notice',
  causedBy: ['guest-memory'],
  needs: ['guests', 'guestConfigs'],
  templates: 'too',
  fix: 'size-guest',
  repairs: [fixSettings],
  check: (facts) => overfull(facts).map(({ item, held }) => guestMatch(item, ['balloon', 'memory'], { params: held })),
})
