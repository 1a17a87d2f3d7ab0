import { plan } from '@steward/causes/repairs'
import { reachOf } from '@steward/verdicts'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/** PVE does not report the start of maintenance, so the time counts from the first reading that shows it. */
export const nodeMaintenanceLong = defineRule({
  id: 'node-maintenance-long',
  area: 'node',
  severity: 'notice',
  causedBy: [],
  needs: ['nodes'],
  confirmSec: 24 * 3600,
  fix: 'end-maintenance',
  repairs: [plan('end-maintenance', 'node-maintenance', ({ node }) => ({ node, on: false }))],
  check: ({ nodes }) =>
    nodes.value
      .filter((node) => node.maintenance && reachOf(node).isMember)
      .map(({ name }) => ({
        subject: nodeSubject(name),
        params: { node: name },
        evidence: [
          evidenceFrom({ call: 'GET /cluster/ha/status/current', readAt: nodes.readAt }, `lrm:${name}`, 'maintenance'),
        ],
      })),
})
