import { rebootNode } from '@steward/causes/repairs'
import { compareKernels } from '@steward/pve-format'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject, readingsOfOnlineNodes } from '../../helpers/nodes.ts'

export const nodeKernelNotRunning = defineRule({
  id: 'node-kernel-not-running',
  area: 'version',
  severity: 'notice',
  causedBy: ['packages'],
  needs: ['nodes', 'nodePackages'],
  confirmSec: 3600,
  fix: 'reboot-into-kernel',
  repairs: [rebootNode],
  check: ({ nodes, nodePackages }) =>
    readingsOfOnlineNodes(nodePackages, nodes).flatMap(({ node, part }) => {
      const { running, newest, rebootNeeded } = compareKernels(part.value)
      if (running === null || newest === null || !/^\d/.test(running) || !rebootNeeded) return []
      return [
        {
          subject: nodeSubject(node.name, 'kernel'),
          params: { node: node.name, running, newest },
          evidence: [evidenceFrom(part, 'RunningKernel', running), evidenceFrom(part, 'newest installed', newest)],
        },
      ]
    }),
})
