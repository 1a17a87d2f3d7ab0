import * as z from 'zod'
import { listChecks, warn } from '../define-runbook.ts'
import { entryStep } from '../resource/entry-step.ts'
import { defineOperation } from '../resource/operations.ts'
import { say } from '../say.ts'
import { acceptedJobId, JobId, jobName, optionsOf, selectedGuests, storedJobReadings } from './job.ts'
import { jobResource, readEnabledJobs } from './resource.ts'

/** Removes a backup job. Its backups stay. */
export const backupJobRemove = defineOperation(jobResource, 'remove', {
  id: 'backup-job-remove',
  input: z.object({ id: JobId }),
  async read({ id }, pve, readings) {
    const [guests, jobs] = await Promise.all([pve.backup.guests(), readEnabledJobs(pve)])
    const others = jobs.filter((job) => job.id !== id)
    const covered = new Set(others.flatMap(({ settings }) => selectedGuests(settings, guests)))
    const uncovered = selectedGuests(optionsOf(readings), guests).filter((guest) => !covered.has(guest))
    return { uncovered: uncovered.map(({ name }) => name) }
  },
  stored: storedJobReadings,
  title: (input, readings) => say('job.remove-title', { job: jobName(input, readings) }),
  checks: (_, { uncovered }) =>
    listChecks(uncovered.length > 0 && warn('uncovered', say('job.uncovered', { names: uncovered.join(', ') }))),
  steps({ id }, { entry }, write) {
    const title = say('job.remove-step')
    return [
      write({ title, undo: entryStep(jobResource, { id: acceptedJobId(id), from: entry, to: null }, { title }).undo }),
    ]
  },
  impact: () => ({ downtime: 'none', data: 'settings', says: say('job.remove-costs') }),
})
