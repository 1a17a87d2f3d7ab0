import * as z from 'zod'
import { defineOperation, type EntryReadings } from '../resource/operations.ts'
import { say } from '../say.ts'
import { JobId, jobName, optionsOf, storedJobReadings } from './job.ts'
import { deletionChecks, previewNextRun, retentionChecks, type GuestRetention } from './preview.ts'
import { jobResource, jobUpdate } from './resource.ts'
import { listChecks, noImpact } from '../define-runbook.ts'

const Input = z.object({ id: JobId, paused: z.boolean().default(true) })
/** `retention` is only read for a paused job that is to run again. */
type Readings = EntryReadings & { retention?: readonly GuestRetention[] | null }

const update = jobUpdate<z.infer<typeof Input>, Readings>(({ retention }) => retention)

/** Disables a backup job, or enables it again. */
export const backupJobPause = defineOperation(jobResource, 'edit', {
  id: 'backup-job-pause',
  input: Input,
  async read({ paused }, pve, readings): Promise<Readings> {
    const options = optionsOf(readings)
    return paused || options['enabled'] !== '0'
      ? readings
      : { ...readings, retention: await previewNextRun(pve, options) }
  },
  stored: storedJobReadings,
  title: (input, readings) =>
    say(input.paused ? 'job.pause-title' : 'job.resume-title', { job: jobName(input, readings) }),
  edits: ({ paused }) => ({ enabled: paused ? '0' : '1' }),
  checks: (_, { retention }) =>
    listChecks(retention !== undefined && retentionChecks(retention), deletionChecks(retention ?? [])),
  ...update,
  impact: (input, readings) =>
    input.paused ? { ...noImpact, says: say('job.pause-costs') } : update.impact(input, readings),
})
