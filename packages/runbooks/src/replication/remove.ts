import * as z from 'zod'
import { pveshAct } from '../acts.ts'
import { block, defineRunbook, listChecks, warn } from '../define-runbook.ts'
import type { PveReader, ReplicationJobNow } from '../pve-reader.ts'
import { say } from '../say.ts'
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

type Readings = JobReadings & { isTargetGone: boolean }

async function readForRemoval(input: { id: string }, pve: PveReader): Promise<Readings> {
  const [readings, nodes] = await Promise.all([readJob(input, pve), pve.cluster.nodes()])
  return { ...readings, isTargetGone: !nodes.some(({ name }) => name === readings.job?.target) }
}

/** PVE would wait for ever for a target that has left the cluster, and never processes the job of a missing guest. */
function removalParameters(keep: boolean, { guest, isTargetGone }: Readings): Record<string, string> {
  if (!guest) return { force: '1' }
  return keep || isTargetGone ? { keep: '1' } : {}
}

const keepsReplica = (keep: boolean, { guest, isTargetGone }: Readings): boolean => keep || isTargetGone || !guest

/**
 * A removal waits for its nodes, perhaps for ever. PVE accepts another one, which replaces the mark or removes the
 * job at once (pve-manager: PVE/API2/ReplicationConfig.pm, delete).
 */
const isRemovedBy = (job: ReplicationJobNow, { force, keep }: Record<string, string>): boolean =>
  job.isRemoving && force === undefined && (keep === undefined || job.settings['remove_job'] !== 'full')

/** Marks a replication job for removal. The guest's node then cleans up, and removes the job itself. */
export const replicationRemove = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'replication-remove',
  input: Input,
  subject: jobSubject,
  read: readForRemoval,
  title: ({ id }, readings) => say('replication.remove', jobTitleParams(id, readings)),
  checks({ id, keep }, readings) {
    const { guest, job, offline, isHaManaged } = readings
    const replacesRemoval = job?.isRemoving === true && !isRemovedBy(job, removalParameters(keep, readings))
    const waitsFor = offline.filter((node) => node === guest?.node || (!keep && node === job?.target))
    return listChecks(
      jobChecks(id, readings).filter((check) => !(replacesRemoval && check.id === 'removing')),
      replacesRemoval && warn('removing', say('replication.remove-again', { target: job.target })),
      waitsFor.map((node) =>
        node === guest?.node && !keep
          ? block('only-copy', say('replication.only-copy', { node }))
          : warn(`offline-${node}`, say('replication.remove-waits', { node })),
      ),
      job &&
        !keep &&
        keepsReplica(keep, readings) &&
        warn('replica', say(guest ? 'replication.target-gone' : 'replication.guest-gone', { target: job.target })),
      isHaManaged && job && warn('ha', say('replication.remove-ha', { target: job.target })),
    )
  },
  confirm: ({ id, keep }, readings) => (keepsReplica(keep, readings) ? null : jobTitleParams(id, readings).name),
  steps({ id, keep }, readings) {
    const parameters = removalParameters(keep, readings)
    async function isMarked(pve: PveReader) {
      const job = await findJob(pve, id)
      return job === null || isRemovedBy(job, parameters)
    }
    return [
      {
        id: 'remove',
        title: say('replication.remove', jobTitleParams(id, readings)),
        act: pveshAct(
          'DELETE /cluster/replication/{id}',
          { id },
          {
            node: null,
            parameters,
          },
        ),
        isAlreadyDone: isMarked,
        async guard(pve) {
          const { job, guest, offline } = await readJob({ id }, pve)
          // A migration swaps source and target.
          if (job?.target !== readings.job?.target) return say('put-back.changed', { id })
          return !keep && guest && offline.includes(guest.node)
            ? say('replication.only-copy', { node: guest.node })
            : null
        },
        verify: async (pve) => ((await isMarked(pve)) ? null : say('replication.still', { id })),
        remark: async (pve) => ((await findJob(pve, id)) ? say('replication.removing', { id }) : null),
        atomic: true,
        undo: { notPossible: say('replication.remove-undo') },
      },
    ]
  },
  impact: ({ keep }, readings) => ({
    downtime: 'none',
    data: keepsReplica(keep, readings) ? 'settings' : 'lost',
    says: say(keepsReplica(keep, readings) ? 'replication.keep-impact' : 'replication.remove-impact', {
      target: readings.job?.target ?? '',
    }),
  }),
  permissions: replicationPermissions,
})
