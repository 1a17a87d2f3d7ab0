import { plan, showJobs, valueOf } from '@steward/causes/repairs'
import { defineRule } from '../../engine/define-rule.ts'
import { evidenceFrom } from '../../engine/evidence.ts'
import { jobById, jobParams, jobSubject } from '../../helpers/backup-jobs.ts'
import { joinSorted } from '../../helpers/numbers.ts'

const namesShown = 10

/** A job was due, and has neither backed up these guests nor failed for them. */
export const backupMissed = defineRule({
  id: 'backup-missed',
  area: 'backup',
  severity: 'warning',
  causedBy: ['backup-jobs', 'storage-access'],
  needs: ['guests', 'backupResults'],
  wants: ['backupJobs'],
  onlyInTests: 'a job has to be watched from before its time until after it',
  fix: 'run-missed-backup',
  repairs: [plan('run-now', 'backup-job-run', (context) => ({ id: valueOf(context, 'job') })), showJobs],
  alsoRepairedBy: ['guest-backup', 'backup-job-edit'],
  check: ({ guests, backupResults, backupJobs }) => {
    const names = new Map(guests.value.map(({ id, name }) => [id, name]))
    const missing = backupResults.value.failures.filter(({ cause }) => cause === 'missing')
    return [...Map.groupBy(missing, ({ job }) => job ?? '')].map(([job, failures]) => {
      const began = Math.min(...failures.map(({ since }) => since))
      const shown = joinSorted(failures.slice(0, namesShown).map(({ vmid }) => names.get(vmid) ?? vmid))
      return {
        subject: jobSubject({ id: job }),
        began,
        params: {
          ...jobParams(jobById(backupJobs, job)),
          count: failures.length,
          names: failures.length > namesShown ? `${shown} …` : shown,
        },
        evidence: [evidenceFrom(backupResults, 'next-run', new Date(began * 1000).toISOString())],
      }
    })
  },
})
