import type { StorageRow } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import * as z from 'zod'
import type { RunStore } from './tables/runs.ts'

/** A guest that got another VMID when its node joined. Tasks and backups from before `at` (Unix seconds) have the old one. */
export type RenumberedGuest = {
  node: string
  from: number
  to: number
  at: number
  /** The backup from which the guest was restored in the cluster. */
  archive: string | null
}

const Guest = z.object({ vmid: z.number(), guest: z.object({ vmid: z.number() }) })
const Arrival = z.object({
  joining: z.object({ name: z.string(), luggage: z.object({ passengers: z.array(Guest) }).nullable() }).nullable(),
})
const Readings = Arrival.extend({ others: z.array(Arrival) })

function renumberedBy({ facts: readings, steps }: Pick<RunRecord, 'facts' | 'steps'>): RenumberedGuest[] {
  const { data } = Readings.safeParse(readings)
  return (data ? [data, ...data.others] : []).flatMap(({ joining }) => {
    const at = steps.find(({ id, proven }) => proven && id === `join-${joining?.name}`)?.endedAt ?? null
    if (!joining?.luggage || at === null) return []
    return joining.luggage.passengers.flatMap(({ guest: { vmid: from }, vmid: to }) => {
      const volume = steps.find(({ id }) => id === `backup-${joining.name}-${from}`)?.outputs?.['volume']
      const archive = typeof volume === 'string' ? volume : null
      return from === to ? [] : [{ node: joining.name, from, to, at, archive }]
    })
  })
}

/** The guests of a cluster that got another VMID when their node joined. */
export const readRenumberedGuests = async (
  store: Pick<RunStore, 'ofRunbooks'>,
  cluster: string,
): Promise<RenumberedGuest[]> =>
  (await store.ofRunbooks(['cluster-join'])).flatMap((run) => (run.cluster === cluster ? renumberedBy(run) : []))

type Archive = { vmid: number; volid: string; takenAt: number }
/** A backup keeps its name when it is copied to another storage. */
const fileOf = (volid: string) => volid.slice(volid.indexOf(':') + 1)

/**
 * The current VMID of the guest in a backup. Before the join, only the joining node could write to its own storages. A
 * shared one may have backups of both guests under the old VMID, and only the one that the join made is known.
 */
export function currentVmidOfBackup(
  { vmid, volid, takenAt }: Archive,
  place: Pick<StorageRow, 'node' | 'shared'>,
  renumbered: readonly RenumberedGuest[],
): number {
  const moved = renumbered.find(
    ({ node, from, at, archive }) =>
      from === vmid &&
      ((archive !== null && fileOf(archive) === fileOf(volid)) ||
        (!place.shared && place.node === node && takenAt <= at)),
  )
  return moved?.to ?? vmid
}
