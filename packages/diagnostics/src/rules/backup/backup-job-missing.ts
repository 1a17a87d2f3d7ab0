import { page } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'

/**
 * Without any backup job, a failure loses all data. Backups made by scripts or inside guests are not visible to this
 * rule.
 */
export const backupJobMissing = defineRule({
  id: 'backup-job-missing',
  area: 'backup',
  severity: 'warning',
  traits: { repeats: 'backups' },
  impact: 'advice',
  causedBy: ['backup-jobs'],
  effects: { optOut: { from: 'all', reason: 'a plan that can lose data checks the backup of its own guest' } },
  needs: ['backupJobs', 'guests'],
  fix: 'make-backup-job',
  repairs: [page('set-up-backups', 'backups/setup', 'backup-job-create')],
  check: ({ backupJobs, guests }) => {
    const count = guests.value.filter((guest) => !guest.template).length
    if (backupJobs.value.length > 0 || count === 0) return []
    return [
      {
        subject: { kind: 'cluster' as const, id: 'backup' },
        params: { guests: count },
        evidence: [evidenceFrom(backupJobs, 'backup jobs', 0)],
      },
    ]
  },
})
