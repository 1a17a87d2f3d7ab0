import { isDataDisk, parseDisks, type Disk } from '@steward/pve-format'
import type { PolledGuest } from '../pve-reader.ts'

/** A guest with its attached and its unused disks on one storage. */
export type GuestOnStorage = PolledGuest & { disks: Disk[]; unused: Disk[] }

export function guestsOnStorage(
  guests: readonly PolledGuest[],
  { node, storage, shared }: { node: string; storage: string; shared: boolean },
): GuestOnStorage[] {
  return guests.flatMap((guest) => {
    if (!shared && guest.node !== node) return []
    const here = parseDisks(guest.values ?? {}).filter((disk) => disk.storage === storage)
    const [disks, unused] = [here.filter(isDataDisk), here.filter(({ role }) => role === 'unused')]
    return disks.length + unused.length > 0 ? [{ ...guest, disks, unused }] : []
  })
}
