import { replicateNow, showReplication } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { explainFailure, ifConclusive } from '../../helpers/explanations.ts'
import { knowledgeInputs } from '../../helpers/knowledge.ts'
import { replicationJobsOf, waitsForOfflineTarget } from '../../helpers/replication.ts'

export const replicationFailing = defineRule({
  id: 'replication-failing',
  area: 'replication',
  severity: 'warning',
  causedBy: ['replication', 'storage-access', 'network'],
  needs: ['nodes', 'nodeReplication'],
  wants: knowledgeInputs,
  // A single attempt may fail while the other node restarts.
  settings: { failures: { unit: 'count', home: 2, production: 1, min: 1, max: 50 } },
  fix: 'repair-replication',
  repairs: [showReplication, replicateNow],
  alsoRepairedBy: ['replication-run', 'replication-edit', 'replication-remove'],
  learnMore: 'https://pve.proxmox.com/wiki/Storage_Replication',
  check: ({ nodes, nodeReplication, ...inputs }, { settings }) =>
    replicationJobsOf(nodeReplication, nodes).flatMap((listed) => {
      const { job, part, guest, source, subject } = listed
      const failures = job.fail_count ?? 0
      if (failures < settings.failures || job.disable || waitsForOfflineTarget(listed)) return []
      const failure = { type: 'replication', status: job.error ?? null, log: [] }
      return [
        {
          subject,
          explanation: ifConclusive(explainFailure(inputs, job, { failure, node: source, vmid: Number(guest) })),
          params: { guest, node: source, target: job.target ?? '–', failures, error: job.error ?? '–' },
          evidence: [
            evidenceFrom(part, `${job.id} fail_count`, failures),
            evidenceFrom(part, 'error', job.error),
            evidenceFrom(part, 'last_sync', job.last_sync),
          ],
        },
      ]
    }),
})
