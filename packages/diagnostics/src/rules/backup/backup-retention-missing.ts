import { editJob, showJobs } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { jobParams, jobSubject, hasNoRetentionLimit } from '../../helpers/backup-jobs.ts'

/** Without a limit in the job or its storage, PVE keeps every backup until the storage is full. */
export const backupRetentionMissing = defineRule({
  id: 'backup-retention-missing',
  area: 'backup',
  severity: 'notice',
  causedBy: ['storage-usage'],
  needs: ['backupJobs', 'storageConfig'],
  fix: 'limit-backups',
  repairs: [editJob, showJobs],
  check: ({ backupJobs, storageConfig }) =>
    backupJobs.value
      .filter((job) => job.enabled !== 0 && hasNoRetentionLimit(job, storageConfig.value))
      .map((job) => ({
        subject: jobSubject(job),
        params: { ...jobParams(job), storage: job.storage ?? '' },
        evidence: [
          evidenceFrom(backupJobs, `prune-backups of ${job.id}`, JSON.stringify(job['prune-backups'] ?? null)),
        ],
      })),
})
