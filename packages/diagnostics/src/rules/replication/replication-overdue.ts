import { replicateNow, showReplication } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { replicationJobsOf, waitsForOfflineTarget } from '../../helpers/replication.ts'

/**
 * Lateness is measured at the time of the reading, so that an old reading does not make a job look late. A failing job
 * has its own rule.
 */
export const replicationOverdue = defineRule({
  id: 'replication-overdue',
  area: 'replication',
  severity: 'warning',
  causedBy: ['replication'],
  needs: ['nodes', 'nodeReplication'],
  settings: { late: { unit: 'minutes', home: 120, production: 60, min: 10, max: 2880 } },
  fix: 'repair-replication',
  repairs: [replicateNow, showReplication],
  alsoRepairedBy: ['replication-run', 'replication-edit', 'replication-remove'],
  check: ({ nodes, nodeReplication }, { settings }) =>
    replicationJobsOf(nodeReplication, nodes).flatMap((listed) => {
      const { job, part, guest, source, subject } = listed
      const due = job.next_sync ?? 0
      const minutes = (part.readAt - due) / 60
      if (due <= 0 || minutes < settings.late) return []
      if (job.disable || (job.fail_count ?? 0) > 0 || waitsForOfflineTarget(listed)) return []
      return [
        {
          subject,
          params: { guest, node: source, target: job.target ?? '–', minutes: Math.floor(minutes) },
          evidence: [
            evidenceFrom(part, `${job.id} next_sync`, due),
            evidenceFrom(part, 'last_sync', job.last_sync),
            evidenceFrom(part, 'schedule', job.schedule),
          ],
        },
      ]
    }),
})
