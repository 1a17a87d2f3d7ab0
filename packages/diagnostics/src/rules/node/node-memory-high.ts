import { showNodeLoad } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import type { PveNodeStatus } from '../../engine/rule-input.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'
import { gib, percentOf, roundPercent } from '../../helpers/numbers.ts'

export const nodeMemoryHigh = defineRule({
  id: 'node-memory-high',
  area: 'node',
  severity: 'warning',
  traits: { metric: 'memory', logUnit: null },
  causedBy: ['guest-memory'],
  effects: { warns: ['starts-guest'] },
  needs: ['nodes', 'nodeStatus'],
  settings: {
    high: { unit: 'percent', home: 90, production: 85, min: 50, max: 100 },
    veryHigh: { unit: 'percent', home: 97, production: 95, min: 50, max: 100 },
  },
  confirmSec: 300,
  fix: 'relieve-node',
  repairs: [showNodeLoad],
  check: ({ nodes, nodeStatus }, { settings }) =>
    readingsOfOnlineNodes(nodeStatus, nodes).flatMap(({ node, part }) => {
      const { memory, arc } = part.value
      const withArc = inUse(memory)
      const used = withArc === null ? null : withArc - (arc ?? 0)
      const percent = percentOf(used, memory?.total)
      if (used === null || percent === null || percent < settings.high) return []
      return [
        {
          subject: nodeSubject(node.name, 'memory'),
          severity: percent >= settings.veryHigh ? ('critical' as const) : ('warning' as const),
          params: {
            node: node.name,
            percent: roundPercent(percent),
            used: gib(used),
            total: gib(memory?.total ?? 0),
            ...(arc !== undefined && { context: 'without-arc' }),
          },
          evidence: [
            evidenceFrom(part, 'memory.total', memory?.total),
            evidenceFrom(part, 'memory.available', memory?.available),
            evidenceFrom(part, 'memory.used', memory?.used),
            evidenceFrom(part, 'arcsize', arc),
          ],
        },
      ]
    }),
})

/** The memory in use, excluding the cache, which the kernel frees on demand. */
function inUse(memory: PveNodeStatus['memory']): number | null {
  if (memory?.total !== undefined && memory.available !== undefined) return memory.total - memory.available
  return memory?.used ?? null
}
