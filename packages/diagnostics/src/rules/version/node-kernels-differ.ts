import { updateNodes } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

export const nodeKernelsDiffer = defineRule({
  id: 'node-kernels-differ',
  area: 'version',
  severity: 'notice',
  causedBy: ['packages'],
  needs: ['nodes'],
  confirmSec: 3600,
  fix: 'update-nodes',
  repairs: [updateNodes],
  check: ({ nodes }) => {
    const known = onlineNodesOf(nodes).flatMap(({ name, kernel }) => (kernel === null ? [] : [{ name, kernel }]))
    if (new Set(known.map((node) => node.kernel)).size < 2) return []
    return [
      {
        subject: { kind: 'cluster', id: 'kernels' },
        params: { kernels: joinSorted(known.map((node) => `${node.name}: ${node.kernel}`)) },
        evidence: known.map((node) =>
          evidenceFrom({ call: `GET /nodes/${node.name}/status`, readAt: nodes.readAt }, 'current-kernel', node.kernel),
        ),
      },
    ]
  },
})
