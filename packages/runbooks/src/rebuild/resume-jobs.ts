import * as z from 'zod'
import { JobId } from '../backup-job/job.ts'
import { block, defineRunbook, listChecks, noImpact } from '../define-runbook.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { isJobEnabled } from './settings/jobs.ts'
import { edited, listStep, readList, type ListChange } from './settings/lists.ts'

const Input = z
  .object({
    backups: z.array(JobId).max(1000).default([]).describe('The IDs of backup jobs.'),
    replications: z.array(JobId).max(1000).default([]).describe('The IDs of replication jobs.'),
  })
  .describe('Enables the backup and replication jobs that a rebuild has left disabled.')

export const jobsResume = defineRunbook<z.infer<typeof Input>, { changes: ListChange[]; quorate: boolean | null }>({
  id: 'jobs-resume',
  input: Input,
  changes: ['job', 'replication'],
  subject: () => ({ kind: 'cluster', id: 'jobs' }),
  async read({ backups, replications }, pve) {
    const read = async (list: 'job' | 'replication', ids: readonly string[], edits: Record<string, string>) =>
      (await readList(pve, list)).flatMap((job) =>
        ids.includes(job.id) && !isJobEnabled(job) ? edited(list, job, edits) : [],
      )
    const changes = [
      ...(await read('job', backups, { enabled: '1' })),
      ...(await read('replication', replications, { disable: '0' })),
    ]
    return { changes, quorate: await pve.cluster.quorate() }
  },
  title: () => say('jobs-resume.title'),
  checks: (_, readings) =>
    listChecks(quorateCheck(readings), readings.changes.length === 0 && block('jobs', say('jobs-resume.none'))),
  steps: (_, { changes }) => changes.map((change) => listStep(change, 'jobs-resume.step')),
  impact: () => ({ ...noImpact, says: say('jobs-resume.impact') }),
  permissions: [
    { privilege: 'Sys.Modify', on: '/', beforeReading: true },
    { privilege: 'Datastore.Allocate', on: '/storage' },
  ],
})
