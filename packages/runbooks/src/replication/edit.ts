import { isPveTrue } from '@steward/pve-format'
import * as z from 'zod'
import { defineRunbook, listChecks, warn } from '../define-runbook.ts'
import { toggle } from '../form/fields.ts'
import { say } from '../say.ts'
import { editEntryStep, effectiveEdits } from '../shared/list-entry.ts'
import {
  commentField,
  defaultSchedule,
  findJob,
  jobChecks,
  jobIdField,
  jobSubject,
  jobTitleParams,
  rateField,
  readJob,
  replicationPermissions,
  scheduleField,
  type JobReadings,
} from './job.ts'

const Input = z.object({
  id: jobIdField(),
  schedule: scheduleField({ current: (config) => config['schedule'] ?? defaultSchedule }).optional(),
  rate: rateField({ current: (config) => config['rate'] ?? '' }).nullish(),
  comment: commentField({ current: (config) => config['comment'] ?? '' }).nullish(),
  enabled: toggle({ label: 'storage-edit.enabled', current: (config) => !isPveTrue(config['disable']) }).optional(),
})
type Input = z.infer<typeof Input>

function titleOf({ id, enabled, ...others }: Input, readings: JobReadings) {
  const onlyToggles = enabled !== undefined && Object.keys(others).length === 0
  return say(`replication.${onlyToggles ? (enabled ? 'resume' : 'pause') : 'edit'}`, jobTitleParams(id, readings))
}

/** Edits, pauses or resumes a replication job. */
export const replicationEdit = defineRunbook<Input, JobReadings>({
  id: 'replication-edit',
  input: Input,
  form: { title: 'replication.edit-form' },
  subject: jobSubject,
  read: readJob,
  title: titleOf,
  checks: ({ id, enabled }, readings) =>
    listChecks(
      jobChecks(id, readings),
      enabled === false && readings.isHaManaged && warn('ha', say('replication.pause-ha')),
    ),
  steps(input, readings) {
    const { id, schedule, rate, comment, enabled } = input
    const current = readings.job?.settings ?? {}
    return [
      editEntryStep({
        id,
        call: 'PUT /cluster/replication/{id}',
        entry: id,
        title: titleOf(input, readings),
        current,
        edits: effectiveEdits(current, {
          schedule,
          rate: typeof rate === 'number' ? String(rate) : rate,
          comment,
          disable: enabled === undefined ? undefined : enabled ? null : '1',
        }),
        read: async (pve) => (await findJob(pve, id))?.settings,
      }),
    ]
  },
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  permissions: replicationPermissions,
})
