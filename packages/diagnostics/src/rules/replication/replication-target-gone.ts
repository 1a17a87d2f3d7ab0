import { plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { replicationJobsOf } from '../../helpers/replication.ts'

/** If a replication job's target has been removed from the cluster, PVE cannot even delete the job in the usual way. */
export const replicationTargetGone = defineRule({
  id: 'replication-target-gone',
  area: 'replication',
  severity: 'warning',
  causedBy: ['replication'],
  needs: ['nodes', 'nodeReplication'],
  confirmSec: 120,
  fix: 'remove-replication',
  repairs: [plan('remove-job', 'replication-remove', (context) => ({ id: valueOf(context, 'job') }))],
  alsoRepairedBy: ['replication-run', 'replication-edit'],
  check: ({ nodes, nodeReplication }) =>
    replicationJobsOf(nodeReplication, nodes)
      .filter(({ job, target }) => job.target !== undefined && (target === undefined || target.ghost))
      .map(({ job, part, guest, source, subject }) => ({
        subject,
        params: { guest, node: source, target: job.target ?? '', job: job.id },
        evidence: [
          evidenceFrom(part, `${job.id} target`, job.target),
          evidenceFrom(nodes, 'in the member list', false),
        ],
        explains: [subject],
      })),
})
