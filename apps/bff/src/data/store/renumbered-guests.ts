import { keptRunbooks, type StorageRow } from '@steward/contracts'
import { serverTraitsOf, type RenumberedGuest } from '@steward/runbooks'
import type { RunStore } from './tables/runs.ts'

const renumbering = keptRunbooks.filter((id) => serverTraitsOf(id).renumbered)

/** The guests of a cluster to which a run has given another VMID. */
export const readRenumberedGuests = async (
  store: Pick<RunStore, 'ofRunbooks'>,
  cluster: string,
): Promise<RenumberedGuest[]> =>
  (await store.ofRunbooks(renumbering)).flatMap(
    (run) => (run.cluster === cluster && serverTraitsOf(run.runbook).renumbered?.(run)) || [],
  )

type Archive = { vmid: number; volid: string; takenAt: number }
/** A backup keeps its name when it is copied to another storage. */
const fileOf = (volid: string) => volid.slice(volid.indexOf(':') + 1)

/**
 * The current VMID of the guest in a backup. Before it was renumbered, only its node could write to that node's own
 * storages. A shared one may have backups of both guests under the old VMID, and only the one that the run made is known.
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
