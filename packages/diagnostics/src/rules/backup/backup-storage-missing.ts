import { editJob, enableStorage, showJobs, when } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { jobParams, jobSubject, jobWakesBackupServer } from '../../helpers/backup-jobs.ts'

/** A backup job whose storage does not exist fails every time. */
export const backupStorageMissing = defineRule({
  id: 'backup-storage-missing',
  area: 'backup',
  severity: 'critical',
  causedBy: ['backup-jobs', 'storage-access'],
  needs: ['backupJobs', 'storageConfig'],
  wants: ['tasks'],
  fix: 'fix-backup-job',
  repairs: [when(({ values }) => values['state'] === 'disabled', enableStorage), editJob, showJobs],
  alsoRepairedBy: ['backup-job-edit', 'backup-job-remove'],
  check: ({ backupJobs, storageConfig, tasks }) =>
    backupJobs.value
      .filter(
        (job) =>
          job.enabled !== 0 &&
          job.storage !== undefined &&
          !storageConfig.value.some(
            (storage) => storage.storage === job.storage && (storage.disable !== 1 || jobWakesBackupServer(job, tasks)),
          ),
      )
      .map((job) => ({
        subject: jobSubject(job),
        params: {
          ...jobParams(job),
          storage: job.storage ?? '',
          state: storageConfig.value.some(({ storage }) => storage === job.storage) ? 'disabled' : 'missing',
        },
        evidence: [evidenceFrom(backupJobs, `storage of ${job.id}`, job.storage)],
      })),
})
