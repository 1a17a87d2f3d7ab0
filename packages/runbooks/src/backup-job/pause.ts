import * as z from 'zod'
import { defineRunbook } from '../define-runbook.ts'
import { say } from '../say.ts'
import {
  JobId,
  jobChecks,
  jobName,
  jobSubject,
  optionsOf,
  readJob,
  updateJobStep,
  updatePermissions,
  type JobReadings,
} from './job.ts'

const Input = z.object({ id: JobId, paused: z.boolean().default(true) })

/** Disables a backup job, or enables it again. */
export const backupJobPause = defineRunbook<z.infer<typeof Input>, JobReadings>({
  id: 'backup-job-pause',
  input: Input,
  subject: jobSubject,
  read: ({ id }, pve) => readJob(id, pve),
  title: (input, readings) =>
    say(input.paused ? 'job.pause-title' : 'job.resume-title', { job: jobName(input, readings) }),
  checks: jobChecks,
  steps: ({ id, paused }, readings) => [updateJobStep(id, optionsOf(readings), { enabled: paused ? '0' : '1' })],
  impact: ({ paused }) => ({ downtime: 'none', data: 'none', says: paused ? say('job.pause-costs') : null }),
  permissions: [{ privilege: 'Sys.Modify', on: '/' }, (_, readings) => updatePermissions(optionsOf(readings), {})],
})
