import { showNodeLoad } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { gib, percentOf } from '../../helpers/numbers.ts'

/** Used swap is normal: the kernel moves unused pages there. It only matters if memory is short too. */
export const nodeSwapHeavy = defineRule({
  id: 'node-swap-heavy',
  area: 'node',
  severity: 'warning',
  traits: { metric: 'memory', logUnit: null },
  causedBy: ['guest-memory'],
  needs: ['nodeUsage'],
  settings: {
    swap: { unit: 'percent', home: 60, production: 50, min: 10, max: 100 },
    memory: { unit: 'percent', home: 85, production: 85, min: 50, max: 100 },
  },
  confirmSec: 600,
  fix: 'relieve-node',
  repairs: [showNodeLoad],
  check: ({ nodeUsage }, { settings }) =>
    onlineNodesOf(nodeUsage).flatMap(({ name, swapUsed, swapMax, memory, memoryMax }) => {
      const swap = percentOf(swapUsed, swapMax)
      const used = percentOf(memory, memoryMax)
      if (swap === null || used === null || swap < settings.swap || used < settings.memory) return []
      return [
        {
          subject: nodeSubject(name, 'swap'),
          params: { node: name, swap: Math.floor(swap), memory: Math.floor(used), size: gib(swapMax ?? 0) },
          evidence: [
            evidenceFrom(nodeUsage, 'swap.used', swapUsed),
            evidenceFrom(nodeUsage, 'swap.total', swapMax),
            evidenceFrom(nodeUsage, 'mem', memory),
            evidenceFrom(nodeUsage, 'maxmem', memoryMax),
          ],
        },
      ]
    }),
})
