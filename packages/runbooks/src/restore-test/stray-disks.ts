import { parseDisks, type ConfigValues } from '@steward/pve-format'
import { diskContentType } from '../guest/backup/backup-contents.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { listGuestVolumes, parseGuestVolume } from '../storage/guest-volumes.ts'
import { isTestCopy } from './copy.ts'

/**
 * The disks of a test's copy that its configuration lacks, because PVE only writes it at the end of a restore. On a
 * shared storage, such a disk may belong to another cluster's test, so it is left out.
 */
export async function findStrayDisks(guest: GuestNow, config: ConfigValues, pve: PveReader): Promise<string[]> {
  if (!isTestCopy(guest)) return []
  const { node, kind, vmid } = guest
  const storages = (await pve.storage.on(node)).filter(
    ({ storage, active, shared, content }) =>
      active &&
      !shared &&
      content.includes(diskContentType(kind)) &&
      pve.may(`/storage/${storage}`, 'Datastore.Allocate'),
  )
  const attached = new Set(parseDisks(config).map(({ volume }) => volume))
  const lists = await Promise.all(storages.map(({ storage }) => listGuestVolumes(pve, { node, storage }, vmid)))
  return lists
    .flat()
    .flatMap(({ volid }) => (attached.has(volid) || !parseGuestVolume(volid) ? [] : [volid]))
    .toSorted()
}
