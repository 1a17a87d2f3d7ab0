import type { FileNow, PveReader } from '../pve-reader.ts'

/** The name of a disk on any storage: `local-lvm:vm-203-disk-0`, `nas:203/vm-203-disk-0.raw`. */
const disk = /^([^:]+):(?:\d+\/)?((?:vm|subvol|base)-(\d+)-[^/]+)$/

export function parseGuestVolume(volid: string): { storage: string; file: string; vmid: number } | null {
  const [, storage = '', file = '', vmid = ''] = disk.exec(volid) ?? []
  return vmid === '' ? null : { storage, file, vmid: Number(vmid) }
}

/**
 * Lists the disks with this VMID on a storage. PVE lists disks without a guest as images, or as container disks if the
 * storage only accepts those.
 */
export async function listGuestVolumes(
  pve: PveReader,
  place: { node: string; storage: string },
  vmid: number,
): Promise<FileNow[]> {
  const lists = await Promise.all(['images', 'rootdir'].map((content) => pve.storage.files({ ...place, content })))
  return [...new Map(lists.flat().map((file) => [file.volid, file])).values()].filter((file) => file.vmid === vmid)
}

/** The disks that a failed attempt to create this guest has left since the given time. */
export async function findLeftoverVolumes(
  pve: PveReader,
  { node, storages, vmid }: { node: string; storages: readonly string[]; vmid: number },
  since: number,
): Promise<string[]> {
  if (await pve.guest.find(vmid)) return []
  const found = await Promise.all(
    [...new Set(storages)].map((storage) => listGuestVolumes(pve, { node, storage }, vmid)),
  )
  // An earlier guest with this VMID may have left volumes long ago.
  return found.flat().flatMap(({ volid, takenAt }) => (takenAt !== null && takenAt < since - 60 ? [] : [volid]))
}
