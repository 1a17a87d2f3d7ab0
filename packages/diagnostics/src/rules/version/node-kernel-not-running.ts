import { judgeKernel } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { nodeSubject, readOnline } from '../../helpers/nodes.ts'

export const nodeKernelNotRunning = defineRule({
  id: 'node-kernel-not-running',
  area: 'version',
  severity: 'notice',
  needs: ['nodes', 'nodePackages'],
  confirmSec: 3600,
  fix: 'reboot-into-kernel',
  check: ({ nodes, nodePackages }) =>
    readOnline(nodePackages, nodes).flatMap(({ node, part }) => {
      const { running, newest, rebootNeeded } = judgeKernel(part.value)
      if (running === null || newest === null || !/^\d/.test(running) || !rebootNeeded) return []
      return [
        {
          subject: nodeSubject(node.name, 'kernel'),
          params: { node: node.name, running, newest },
          evidence: [seen(part, 'RunningKernel', running), seen(part, 'newest installed', newest)],
        },
      ]
    }),
})
