import { parseDisks, type ConfigValues } from '@steward/pve-format'
import { ReadRefused } from '../../reader/errors.ts'
import { isTestCopy } from '../../shared/guest/test-copy.ts'
import { diskContentType } from '../../shared/guest/disk-content.ts'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { listGuestVolumes, parseGuestVolume } from '../../storage/guest-volumes.ts'

/** `uncertainDisks` may belong to another cluster's test, which uses the same VMIDs on a shared storage. */
export type StrayDisks = { strayDisks: readonly string[]; uncertainDisks: readonly string[] }
export const noStrayDisks: StrayDisks = { strayDisks: [], uncertainDisks: [] }

/** The disks of a test's copy that its configuration lacks, because PVE only writes it at the end of a restore. */
export async function findStrayDisks(guest: GuestNow, config: ConfigValues, pve: PveReader): Promise<StrayDisks> {
  if (!isTestCopy(guest)) return noStrayDisks
  const { node, kind, vmid } = guest
  const storages = (await pve.storage.on(node)).filter(
    ({ storage, active, content }) =>
      active && content.includes(diskContentType(kind)) && pve.may(`/storage/${storage}`, 'Datastore.Allocate'),
  )
  const attached = new Set(parseDisks(config).map(({ volume }) => volume))
  const lists = await Promise.all(storages.map(({ storage }) => listGuestVolumes(pve, { node, storage }, vmid)))
  const found = lists
    .flat()
    .flatMap(({ volid }) => (attached.has(volid) || !parseGuestVolume(volid) ? [] : [volid]))
    .toSorted()
  const onShared = found.filter((volid) =>
    storages.some(({ storage, shared }) => shared && volid.startsWith(`${storage}:`)),
  )
  const created = onShared.length > 0 ? await readCreatedFiles(guest, pve) : []
  // A log may name a file without its storage, so the name must be unique.
  const isOwn = (volid: string) =>
    created.includes(fileOf(volid)) && found.every((other) => other === volid || fileOf(other) !== fileOf(volid))
  const uncertainDisks = onShared.filter((volid) => !isOwn(volid))
  return { strayDisks: found.filter((volid) => !uncertainDisks.includes(volid)), uncertainDisks }
}

const fileOf = (volid: string): string => parseGuestVolume(volid)?.file ?? ''

/** The disks in the log of a restore that was cut off. One that has failed has freed their names for others. */
async function readCreatedFiles(guest: GuestNow, pve: PveReader): Promise<string[]> {
  try {
    const task = await pve.guest.lastTask(guest)
    if (!task?.type.endsWith('restore') || (await pve.task.end(task.upid))?.outcome !== 'lost') return []
    return (await pve.task.log(task.upid)).flatMap((line) => line.match(/\b(?:vm|subvol)-\d+-[\w.-]*\w/g) ?? [])
  } catch (error) {
    if (error instanceof ReadRefused) return []
    throw error
  }
}
