import { showNodeLoad } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, onlineNodesOf } from '../../helpers/nodes.ts'
import { roundPercent } from '../../helpers/numbers.ts'

export const nodeIowaitHigh = defineRule({
  id: 'node-iowait-high',
  area: 'node',
  severity: 'warning',
  causedBy: [],
  needs: ['nodeUsage'],
  settings: { high: { unit: 'percent', home: 30, production: 20, min: 5, max: 100 } },
  // Backups and scrubs keep disks busy, so only a sustained value is a problem.
  confirmSec: 600,
  impact: 'advice',
  fix: 'relieve-disks',
  repairs: [showNodeLoad],
  check: ({ nodeUsage }, { settings }) =>
    onlineNodesOf(nodeUsage).flatMap(({ name, ioWait }) => {
      const percent = ioWait === null ? null : ioWait * 100
      if (percent === null || percent < settings.high) return []
      return [
        {
          subject: nodeSubject(name, 'iowait'),
          params: { node: name, percent: roundPercent(percent) },
          evidence: [evidenceFrom({ call: `GET /nodes/${name}/status`, readAt: nodeUsage.readAt }, 'wait', ioWait)],
        },
      ]
    }),
})
