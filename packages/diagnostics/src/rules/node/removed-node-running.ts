import { repairQuorum } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { nodeSubject } from '../../helpers/nodes.ts'

/**
 * A removed node that is still running has its old configuration. Its guests may have been started on other nodes
 * since, on the same shared disks.
 */
export const removedNodeRunning = defineRule({
  id: 'removed-node-running',
  area: 'node',
  severity: 'critical',
  causedBy: [],
  needs: ['runningGhosts'],
  atOnce: true,
  fix: 'switch-off-removed-node',
  repairs: [repairQuorum],
  learnMore: 'https://pve.proxmox.com/wiki/Cluster_Manager#_remove_a_cluster_node',
  check: ({ runningGhosts }) =>
    runningGhosts.value.map((node) => ({
      subject: nodeSubject(node, 'removed'),
      params: { node },
      evidence: [evidenceFrom(runningGhosts, `${node} calls itself a member`, true)],
    })),
})
