import type { SpaceReport } from '@steward/contracts'
import { isDataDisk, parseDisks } from '@steward/pve-format'
import type { PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { say } from '../say.ts'
import type { GuestOnStorage } from './guests-on.ts'
import type { Inventory } from './inventory.ts'
import { mebibyte, sum } from './limits.ts'
import { fileNameOf, listNames } from './proposal.ts'
import { largestFirst } from './proposals/guests.ts'
import { findFileSystem } from './read-filesystem.ts'

type Grown = readonly { mount: string; bytes: number }[]
/** What each file system of a guest has gained in the last day. */
export type GrowthInside = (vmid: number) => Promise<Grown>

const maxGuests = 100
/** Each may cost a call to its agent. */
const maxGrownGuests = 8

const totalOf = (grown: Grown): number => sum(grown.map(({ bytes }) => bytes))

/** PVE keeps no history of a volume's size, so the growth of a disk is that of the file systems on it. */
export async function readDiskGrowthLines(
  pve: PveReader,
  inventories: readonly Inventory[],
  growthInside: GrowthInside,
): Promise<SpaceReport['growth']> {
  // Thick LVM has allocated every block beforehand.
  const guests = inventories.flatMap(({ kind, residents }) => (kind === 'lvm' ? [] : residents))
  const growing: { guest: GuestOnStorage; grown: Grown }[] = []
  for (const guest of largestFirst(guests.filter(({ disks }) => disks.length > 0)).slice(0, maxGuests)) {
    const grown = (await growthInside(guest.vmid)).filter(({ bytes }) => bytes >= mebibyte)
    if (grown.length > 0) growing.push({ guest, grown })
  }
  const occupied = new Map(
    inventories.flatMap(({ volumes }) => volumes.map(({ volid, used }) => [volid, used] as const)),
  )
  const lines: SpaceReport['growth'] = []
  for (const { guest, grown } of growing
    .toSorted((a, b) => totalOf(b.grown) - totalOf(a.grown))
    .slice(0, maxGrownGuests))
    for (const { disks, bytes } of await divideByDisk(pve, guest, grown))
      lines.push({
        title: say('space.grown-disk', { name: guest.name }),
        detail: say('space.grown-inside', { disks: listNames(disks.map(({ volume }) => fileNameOf(volume))) }),
        // Compressed or preallocated files take less than the guest reports.
        bytes: Math.min(bytes, sum(disks.map(({ volume }) => occupied.get(volume) ?? Infinity))),
      })
  return lines
}

/** Leaves out the file systems that are, or may be, on another storage. */
async function divideByDisk(pve: PveReader, guest: GuestOnStorage, grown: Grown) {
  const { kind, disks, state, node, vmid } = guest
  const values = guest.values ?? {}
  if (kind === 'qemu' && parseDisks(values).filter(isDataDisk).length === disks.length)
    return [{ disks, bytes: totalOf(grown) }]
  const systems =
    kind === 'qemu' && state === 'running' ? await pve.guest.fileSystems({ node, vmid }).catch(nullIfUnreadable) : null
  return disks.map((disk) => ({
    disks: [disk],
    bytes: totalOf(
      grown.filter(({ mount }) => findFileSystem({ kind, values }, systems ?? [], mount)?.disk === disk.key),
    ),
  }))
}
