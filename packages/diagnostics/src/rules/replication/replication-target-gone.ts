import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { jobsOf } from '../../helpers/replication.ts'

/** If a replication job's target has been removed from the cluster, PVE cannot even delete the job in the usual way. */
export const replicationTargetGone = defineRule({
  id: 'replication-target-gone',
  area: 'replication',
  severity: 'warning',
  effects: 'none',
  needs: ['nodes', 'nodeReplication'],
  confirmSec: 120,
  fix: 'remove-replication',
  check: ({ nodes, nodeReplication }) =>
    jobsOf(nodeReplication, nodes)
      .filter(({ job, target }) => job.target !== undefined && (target === undefined || target.ghost))
      .map(({ job, part, guest, source, subject }) => ({
        subject,
        params: { guest, node: source, target: job.target ?? '', job: job.id },
        evidence: [seen(part, `${job.id} target`, job.target), seen(nodes, 'in the member list', false)],
        explains: [subject],
      })),
})
