import { defineRule } from '../../engine/define-rule.ts'
import { seen } from '../../engine/evidence.ts'
import { jobSubject, keepsAll } from '../../helpers/backup-jobs.ts'

/** Without a limit in the job or its storage, PVE keeps every backup until the storage is full. */
export const backupRetentionMissing = defineRule({
  id: 'backup-retention-missing',
  area: 'backup',
  severity: 'notice',
  needs: ['backupJobs', 'storageConfig'],
  fix: 'limit-backups',
  check: ({ backupJobs, storageConfig }) =>
    backupJobs.value
      .filter((job) => job.enabled !== 0 && keepsAll(job, storageConfig.value))
      .map((job) => ({
        subject: jobSubject(job),
        params: { job: job.id, storage: job.storage ?? '' },
        evidence: [seen(backupJobs, `prune-backups of ${job.id}`, JSON.stringify(job['prune-backups'] ?? null))],
      })),
})
