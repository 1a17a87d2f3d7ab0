import { updateNodes } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { onlineNodesOf } from '../../helpers/nodes.ts'
import { joinSorted } from '../../helpers/numbers.ts'

/**
 * During an update of one node after another, versions differ for a while; different minor releases for a long time are
 * more serious.
 */
export const nodeVersionsDiffer = defineRule({
  id: 'node-versions-differ',
  area: 'version',
  severity: 'notice',
  causedBy: ['packages'],
  needs: ['nodes'],
  confirmSec: 3600,
  fix: 'update-nodes',
  repairs: [updateNodes],
  alsoRepairedBy: ['node-update'],
  check: ({ nodes }) => {
    const known = onlineNodesOf(nodes).flatMap(({ name, version }) => (version === null ? [] : [{ name, version }]))
    if (new Set(known.map((node) => node.version)).size < 2) return []
    const minors = new Set(known.map((node) => node.version.split('.').slice(0, 2).join('.')))
    return [
      {
        subject: { kind: 'cluster', id: 'versions' },
        severity: minors.size > 1 ? ('warning' as const) : ('notice' as const),
        params: { versions: joinSorted(known.map((node) => `${node.name}: ${node.version}`)) },
        evidence: known.map((node) =>
          evidenceFrom({ call: `GET /nodes/${node.name}/status`, readAt: nodes.readAt }, 'pveversion', node.version),
        ),
        explains: [{ kind: 'cluster', id: 'kernels' }],
      },
    ]
  },
})
