import { plan, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { jobParams, jobSubject } from '../../helpers/backup-jobs.ts'

/** A disabled job is easily mistaken for a working one in the list of backup jobs. */
export const backupJobDisabled = defineRule({
  id: 'backup-job-disabled',
  area: 'backup',
  severity: 'notice',
  causedBy: ['backup-jobs'],
  needs: ['backupJobs'],
  fix: 'fix-backup-job',
  repairs: [plan('enable-job', 'backup-job-pause', (context) => ({ id: valueOf(context, 'job'), paused: false }))],
  check: ({ backupJobs }) =>
    backupJobs.value
      .filter((job) => job.enabled === 0)
      .map((job) => ({
        subject: jobSubject(job),
        params: { ...jobParams(job) },
        evidence: [evidenceFrom(backupJobs, `enabled of ${job.id}`, job.enabled)],
      })),
})
