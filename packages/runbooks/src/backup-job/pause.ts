import * as z from 'zod'
import { defineOperation } from '../resource/operations.ts'
import { say } from '../say.ts'
import { JobId, jobName, storedJobReadings } from './job.ts'
import { jobResource, updateJobSteps } from './resource.ts'
import { noImpact } from '../define-runbook.ts'

const Input = z.object({ id: JobId, paused: z.boolean().default(true) })

/** Disables a backup job, or enables it again. */
export const backupJobPause = defineOperation(jobResource, 'edit', {
  id: 'backup-job-pause',
  input: Input,
  stored: storedJobReadings,
  title: (input, readings) =>
    say(input.paused ? 'job.pause-title' : 'job.resume-title', { job: jobName(input, readings) }),
  edits: ({ paused }) => ({ enabled: paused ? '0' : '1' }),
  steps: updateJobSteps,
  impact: ({ paused }) => ({ ...noImpact, says: paused ? say('job.pause-costs') : null }),
})
