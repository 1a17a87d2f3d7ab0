import { plan } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const networkChangesPending = defineRule({
  id: 'network-changes-pending',
  area: 'network',
  severity: 'notice',
  causedBy: [],
  needs: ['nodes', 'nodeNetwork'],
  // Someone may still be editing the settings.
  confirmSec: 900,
  atOnce: true,
  fix: 'apply-network',
  repairs: [
    plan('apply', 'network-apply', ({ node }) => ({ node })),
    plan('discard', 'network-discard', ({ node }) => ({ node })),
  ],
  check: ({ nodes, nodeNetwork }) =>
    readingsOfOnlineNodes(nodeNetwork, nodes).flatMap(({ node, part }) => {
      const lines = (part.value.changes ?? '').split('\n').filter((line) => /^[+-](?![+-]{2} )/.test(line))
      if (lines.length === 0) return []
      return [
        {
          subject: nodeSubject(node.name, 'network-changes'),
          params: { node: node.name, lines: lines.length },
          evidence: [evidenceFrom(part, 'changes', lines.slice(0, 8).join('\n'))],
        },
      ]
    }),
})
