import type { StoredSettings } from '@steward/pve-format'
import * as z from 'zod'
import { toggle } from '../form/fields.ts'
import type { PveReader } from '../pve-reader.ts'
import { block, defineOperation, listChecks, readEntry, readResource, say, warn } from '../resource/index.ts'
import { jobId, replicationResource, stored, titleParams, type JobReadings } from './resource.ts'

/** PVE would wait for ever for a target that has left the cluster, and never processes the job of a missing guest. */
const modeOf = (keep: boolean, { guest, isTargetGone }: JobReadings & { isTargetGone: boolean }) =>
  !guest ? 'force' : keep || isTargetGone ? 'keep' : 'full'

/** A second removal replaces the mark of one that waits (pve-manager: PVE/API2/ReplicationConfig.pm, delete). */
const isMarked = (job: StoredSettings | null, mode: string): boolean =>
  !job || (mode !== 'force' && ['local', mode].includes(job['remove_job'] ?? ''))

/** Marks a replication job for removal. The guest's node then cleans up, and removes the job itself. */
export const replicationRemove = defineOperation(replicationResource, 'remove', {
  input: z.object({ id: jobId, keep: toggle({ label: 'replication.verb-keep' }).default(false) }),
  read: async (_, pve, { entry }) => ({
    isTargetGone: !(await pve.cluster.nodes()).some(({ name }) => name === entry?.['target']),
  }),
  stored,
  title: ({ id }, readings) => say('replication.remove', titleParams(id, readings)),
  checks({ id, keep }, readings) {
    const { guest, entry, offline, isHaManaged } = readings
    const [mode, target] = [modeOf(keep, readings), entry?.['target'] ?? '']
    const source = offline.find((node) => node === guest?.node)
    const awaited = keep ? source : offline.find((node) => node === target)
    return listChecks(
      isMarked(entry, mode)
        ? block('removing', say('replication.removing', { id }))
        : entry?.['remove_job'] && warn('removing', say('replication.remove-again', { target })),
      source && !keep && block('only-copy', say('replication.only-copy', { node: source })),
      awaited && warn(`offline-${awaited}`, say('replication.remove-waits', { node: awaited })),
      !keep && mode !== 'full' && warn('replica', say(`replication.${guest ? 'target' : 'guest'}-gone`, { target })),
      isHaManaged && warn('ha', say('replication.remove-ha', { target })),
    )
  },
  confirm: ({ id, keep }, readings) => (modeOf(keep, readings) === 'full' ? titleParams(id, readings).name : null),
  steps({ id, keep }, readings, write) {
    const mode = modeOf(keep, readings)
    const read = (pve: PveReader) => readEntry(replicationResource, id, pve)
    const step = write({
      parameters: mode === 'full' ? {} : { [mode]: '1' },
      isAlreadyDone: async (pve) => isMarked(await read(pve), mode),
      async guard(pve) {
        const { entry, guest, offline } = await readResource(replicationResource, id, pve)
        // A migration swaps source and target.
        if (entry?.['target'] !== readings.entry?.['target']) return say('put-back.changed', { id })
        return !keep && guest && offline.includes(guest.node) ? say('replication.only-copy', guest) : null
      },
      verify: async (pve) => (isMarked(await read(pve), mode) ? null : say('replication.still', { id })),
      remark: async (pve) => (await read(pve)) && say('replication.removing', { id }),
      undo: { notPossible: say('replication.remove-undo') },
    })
    return [step]
  },
  impact({ keep }, readings) {
    const isLost = modeOf(keep, readings) === 'full'
    const says = say(`replication.${isLost ? 'remove' : 'keep'}-impact`, { target: readings.entry?.['target'] ?? '' })
    return { downtime: 'none', data: isLost ? 'lost' : 'settings', says }
  },
})
