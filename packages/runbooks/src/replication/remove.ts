import * as z from 'zod'
import { block, defineRunbook, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { pveshAct } from '../template/calls.ts'
import { path } from '../text.ts'
import {
  findJob,
  jobChecks,
  jobIdField,
  jobSubject,
  jobTitleParams,
  readJob,
  replicationPermissions,
  type JobReadings,
} from './job.ts'

const Input = z.object({
  id: jobIdField(),
  /** Leaves the replica on the target. */
  keep: z.boolean().default(false),
})

/** Marks a replication job for removal. The guest's node then cleans up, and removes the job itself. */
export const replicationRemove = defineRunbook<z.infer<typeof Input>, JobReadings>({
  id: 'replication-remove',
  input: Input,
  subject: jobSubject,
  read: readJob,
  title: ({ id }, readings) => say('replication.remove', jobTitleParams(id, readings)),
  checks({ id, keep }, readings) {
    const { guest, job, offline, isHaManaged } = readings
    const waitsFor = offline.filter((node) => node === guest?.node || (!keep && node === job?.target))
    return [
      ...jobChecks(id, readings),
      ...waitsFor.map((node) =>
        node === guest?.node && !keep
          ? block('only-copy', say('replication.only-copy', { node }))
          : warn(`offline-${node}`, say('replication.remove-waits', { node })),
      ),
      ...(isHaManaged && job ? [warn('ha', say('replication.remove-ha', { target: job.target }))] : []),
    ]
  },
  confirm: ({ id, keep }, readings) => (keep ? null : jobTitleParams(id, readings).name),
  steps({ id, keep }, readings) {
    const isMarked = async (pve: PveReader) => (await findJob(pve, id))?.isRemoving ?? true
    return [
      {
        id: 'remove',
        title: say('replication.remove', jobTitleParams(id, readings)),
        act: pveshAct('DELETE', path`/cluster/replication/${id}`, {
          node: null,
          parameters: keep ? { keep: '1' } : {},
        }),
        isAlreadyDone: isMarked,
        // A migration swaps source and target.
        guard: async (pve) =>
          (await findJob(pve, id))?.target === readings.job?.target ? null : say('put-back.changed', { id }),
        verify: async (pve) => ((await isMarked(pve)) ? null : say('replication.still', { id })),
        remark: async (pve) => ((await findJob(pve, id)) ? say('replication.removing', { id }) : null),
        atomic: true,
        undo: { notPossible: say('replication.remove-undo') },
      },
    ]
  },
  impact: ({ keep }, { job }) => ({
    downtime: 'none',
    data: keep ? 'settings' : 'lost',
    says: say(keep ? 'replication.keep-impact' : 'replication.remove-impact', { target: job?.target ?? '' }),
  }),
  permissions: replicationPermissions,
})
