import { showNodeLoad } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { roundPercent } from '../../helpers/numbers.ts'

export const nodeCpuHigh = defineRule({
  id: 'node-cpu-high',
  area: 'node',
  severity: 'notice',
  traits: { isOftenBrief: true, metric: 'cpu', logUnit: null },
  causedBy: ['guest-cpu'],
  effects: { optOut: { from: 'all', reason: 'a busy CPU makes a change slower, but not unsafe' } },
  needs: ['nodeUsage'],
  settings: {
    high: { unit: 'percent', home: 85, production: 85, min: 50, max: 100 },
    veryHigh: { unit: 'percent', home: 95, production: 95, min: 50, max: 100 },
  },
  // Short peaks are normal.
  confirmSec: 300,
  fix: 'relieve-cpu',
  repairs: [showNodeLoad],
  check: ({ nodeUsage }, { settings }) =>
    onlineNodesOf(nodeUsage).flatMap(({ name, cpu, cpuMax }) => {
      const percent = cpu === null ? null : cpu * 100
      if (percent === null || percent < settings.high) return []
      return [
        {
          subject: nodeSubject(name, 'cpu'),
          severity: percent >= settings.veryHigh ? ('warning' as const) : ('notice' as const),
          params: { node: name, percent: roundPercent(percent), cores: cpuMax ?? 0 },
          evidence: [evidenceFrom(nodeUsage, 'cpu', cpu), evidenceFrom(nodeUsage, 'maxcpu', cpuMax)],
        },
      ]
    }),
})
