import { isPveTrue } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import {
  jobChecks,
  jobIdField,
  jobSubject,
  jobTitleParams,
  readJob,
  replicationPermissions,
  vmidOf,
  type JobReadings,
} from './job.ts'

const Input = z.object({ id: jobIdField() })

type Readings = JobReadings & { isTransferring: boolean }

/** A transfer holds the guest's migration lock, which `schedule_now` needs too. */
async function readForRun(input: { id: string }, pve: PveReader): Promise<Readings> {
  const readings = await readJob(input, pve)
  const { guest, offline } = readings
  if (!guest || offline.includes(guest.node)) return { ...readings, isTransferring: false }
  const jobs = (await pve.storage.replicationJobs()).filter(({ id }) => vmidOf(id) === vmidOf(input.id))
  const states = await Promise.all(jobs.map(({ id }) => pve.storage.replicationStatus({ node: guest.node, id })))
  return { ...readings, isTransferring: states.some((state) => state?.isRunning) }
}

/** PVE's scheduler looks for due jobs once a minute, and runs them one after the other. */
const startsWithinSec = 180

/** Runs a replication job now. A long transfer is not waited for, because that would block other changes of the guest. */
export const replicationRun = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'replication-run',
  input: Input,
  subject: jobSubject,
  read: readForRun,
  title: ({ id }, readings) => say('replication.run', jobTitleParams(id, readings)),
  checks(input, readings) {
    const { job, guest, offline } = readings
    return listChecks(
      jobChecks(input.id, readings),
      !guest && block('exists', say('check.guest-missing')),
      isPveTrue(job?.settings['disable']) && block('paused', say('replication.paused', input)),
      readings.isTransferring && { ...block('running', say('replication.running')), passes: true as const },
      offline
        .filter((node) => node === guest?.node || node === job?.target)
        .map((node) => block(`offline-${node}`, say('replication.offline', { node }))),
    )
  },
  steps({ id }, readings) {
    const node = readings.guest?.node ?? ''
    const status = (pve: PveReader) => pve.storage.replicationStatus({ node, id })
    return [
      {
        id: 'run',
        title: say('replication.run', jobTitleParams(id, readings)),
        act: pveshAct('POST /nodes/{node}/replication/{id}/schedule_now', { node, id }, { node }),
        capture: async (pve) => (await status(pve))?.syncedAt ?? 0,
        async verify(pve, before) {
          const now = await status(pve)
          const hasSucceeded = now?.error === null && now.triedAt > 0 && now.syncedAt > Number(before)
          return hasSucceeded || now?.isRunning ? null : say('replication.not-started', { id })
        },
        waitSec: startsWithinSec,
        // The call resets the time of the last attempt, so an error with such a time is a new one.
        async abortReason(pve) {
          const now = await status(pve)
          return now?.error && now.triedAt > 0 && !now.isRunning
            ? say('replication.failed', { id, reason: now.error })
            : null
        },
        remark: async (pve) => ((await status(pve))?.isRunning ? say('replication.still-running') : null),
        atomic: true,
        undo: 'nothing-to-undo',
      },
    ]
  },
  impact: () => ({ downtime: 'none', data: 'none', says: null }),
  permissions: replicationPermissions,
})
