import { plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { replicationJobsOf } from '../../helpers/replication.ts'

export const replicationDisabled = defineRule({
  id: 'replication-disabled',
  area: 'replication',
  severity: 'notice',
  causedBy: ['replication'],
  needs: ['nodes', 'nodeReplication'],
  confirmSec: 3600,
  fix: 'repair-replication',
  repairs: [plan('enable-job', 'replication-edit', (context) => ({ id: valueOf(context, 'job'), enabled: true }))],
  check: ({ nodes, nodeReplication }) =>
    replicationJobsOf(nodeReplication, nodes)
      .filter(({ job }) => Boolean(job.disable))
      .map(({ job, part, guest, source, subject }) => ({
        subject,
        params: { guest, node: source, target: job.target ?? '–' },
        evidence: [
          evidenceFrom(part, `${job.id} disable`, job.disable),
          evidenceFrom(part, 'last_sync', job.last_sync),
        ],
      })),
})
