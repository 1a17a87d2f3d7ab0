import type { ReplicationJob } from '@steward/pve-format'
import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineOperation, listChecks, say, type PveReader, type Step } from '../resource/index.ts'
import { jobId, replicationResource, stored, titleParams, vmidOf } from './resource.ts'

/** Runs a job now. A long transfer is not waited for, because that would block other changes of the guest. */
export const replicationRun = defineOperation(replicationResource, 'edit', {
  id: 'replication-run',
  input: z.object({ id: jobId }),
  async read({ id }, pve, { guest, offline }) {
    if (!guest || offline.includes(guest.node)) return { isTransferring: false }
    const jobs = await pve.get('/nodes/{node}/replication', { node: guest.node })
    // A transfer holds the guest's migration lock, which `schedule_now` needs too.
    return { isTransferring: jobs.some((job) => vmidOf(job.id) === vmidOf(id) && job.pid) }
  },
  stored,
  title: ({ id }, readings) => say('replication.run', titleParams(id, readings)),
  checks: ({ id }, { entry, guest, offline, isTransferring }) =>
    listChecks(
      !guest && block('exists', say('check.guest-missing')),
      entry?.['disable'] === '1' && block('paused', say('replication.paused', { id })),
      isTransferring && { ...block('running', say('replication.running')), passes: true },
      offline
        .filter((node) => node === guest?.node || node === entry?.['target'])
        .map((node) => block(`offline-${node}`, say('replication.offline', { node }))),
    ),
  steps({ id }, readings) {
    const node = readings.guest?.node ?? ''
    const status = async (pve: PveReader): Promise<ReplicationJob> =>
      (await pve.get('/nodes/{node}/replication', { node })).find((job) => job.id === id) ?? { id }
    const step: Step = {
      id: 'run',
      title: say('replication.run', titleParams(id, readings)),
      act: pveshAct('POST /nodes/{node}/replication/{id}/schedule_now', { path: { node, id } }),
      capture: async (pve) => (await status(pve)).last_sync ?? 0,
      async verify(pve, before) {
        const { pid, fail_count: failures, last_try: triedAt, last_sync: syncedAt = 0 } = await status(pve)
        return pid || (!failures && triedAt && syncedAt > Number(before))
          ? null
          : say('replication.not-started', { id })
      },
      // PVE's scheduler looks for due jobs once a minute, and runs them one after the other.
      waitSec: 180,
      // The call resets the time of the last attempt, so an error with such a time is a new one.
      async abortReason(pve) {
        const { pid, fail_count: failures, last_try: triedAt, error: reason = '?' } = await status(pve)
        return failures && triedAt && !pid ? say('replication.failed', { id, reason }) : null
      },
      remark: async (pve) => ((await status(pve)).pid ? say('replication.still-running') : null),
      atomic: true,
      undo: 'nothing-to-undo',
    }
    return [step]
  },
})
