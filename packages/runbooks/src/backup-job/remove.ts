import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { defineRunbook, listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import {
  hasRootOnlyOption,
  JobId,
  jobChecks,
  jobName,
  jobSubject,
  optionsOf,
  readJob,
  selectedGuests,
  type JobReadings,
} from './job.ts'

const Input = z.object({ id: JobId })
/** `uncovered`: the guests that no other enabled job backs up. */
type Readings = JobReadings & { uncovered: readonly string[] }

/** PVE generates ids that it does not accept for a new job (pve-manager: PVE/API2/Backup.pm, create_job). */
const acceptedId = (id: string) =>
  /^[a-z][\w-]+$/i.test(id) ? id : `backup-${id.replaceAll(/[^\w-]/g, '-')}`.slice(0, 50)

/** Removes a backup job. Its backups stay. */
export const backupJobRemove = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'backup-job-remove',
  input: Input,
  subject: jobSubject,
  async read({ id }, pve) {
    const [readings, guests, jobs] = await Promise.all([
      readJob(id, pve),
      pve.backup.guests(),
      pve.cluster.backupJobs(),
    ])
    const others = jobs.filter((job) => job.enabled && job.id !== id)
    const covered = new Set(others.flatMap(({ settings = {} }) => selectedGuests(settings, guests)))
    const uncovered = selectedGuests(optionsOf(readings), guests).filter((guest) => !covered.has(guest))
    return { ...readings, uncovered: uncovered.map(({ name }) => name) }
  },
  title: (input, readings) => say('job.remove-title', { job: jobName(input, readings) }),
  checks: (input, { uncovered, ...readings }) =>
    listChecks(
      jobChecks(input, readings),
      uncovered.length > 0 && warn('uncovered', say('job.uncovered', { names: uncovered.join(', ') })),
    ),
  steps({ id }, readings) {
    const options = optionsOf(readings)
    const isGone = async (pve: PveReader) => (await pve.backup.job(id)) === null
    return [
      {
        id: 'remove',
        title: say('job.remove-step'),
        act: pveshAct('DELETE /cluster/backup/{id}', { id }, { node: null }),
        isAlreadyDone: isGone,
        // The undo brings back the options of the plan.
        async guard(pve) {
          const now = (await pve.backup.job(id))?.options ?? {}
          const isSame = Object.keys({ ...now, ...options }).every((key) => now[key] === options[key])
          return isSame ? null : say('job.edited-meanwhile')
        },
        verify: async (pve) => ((await isGone(pve)) ? null : say('job.still')),
        atomic: true,
        undo: {
          says: say('job.remove-undo'),
          act: () =>
            pveshAct(
              'POST /cluster/backup',
              {},
              {
                node: null,
                parameters: { id: acceptedId(id), ...options },
                lists: readings.job?.lists ?? [],
                asRoot: hasRootOnlyOption(options),
              },
            ),
          verify: async (pve) => ((await pve.backup.job(acceptedId(id))) ? null : say('job.missing')),
        },
      },
    ]
  },
  impact: () => ({ downtime: 'none', data: 'settings', says: say('job.remove-costs') }),
  permissions: [{ privilege: 'Sys.Modify', on: '/' }],
})
