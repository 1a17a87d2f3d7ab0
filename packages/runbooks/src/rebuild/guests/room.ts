import type { TranslatableMessage } from '@steward/contracts'
import { formatDisplaySize, parseVolume } from '@steward/pve-format'
import { readSpaceDoubt } from '../../guest/backup/full-storage.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { nullIfRefused } from '../context.ts'
import type { Placement } from './placement.ts'

export async function whyFull(
  pve: PveReader,
  node: string,
  storages: readonly string[],
): Promise<TranslatableMessage | null> {
  const doubt = await readSpaceDoubt(pve, node, storages)
  return doubt?.isFull ? say('restore.full', { storage: doubt.storage }) : null
}

async function listedBytesOf(pve: PveReader, node: string, vmid: number, volid: string): Promise<number> {
  const storage = parseVolume(volid)?.storage ?? ''
  const files = await pve.backup.files({ node, storage, vmid }).catch(nullIfRefused)
  return files?.find((file) => file.volid === volid)?.bytes ?? 0
}

/** `isAlone`: the run restores no other guest. */
type Restore = Pick<Placement, 'allocations'> & { node: string; vmid: number; volid: string; isAlone: boolean }

/**
 * Refuses a restore that certainly does not fit. One that probably does not is refused only beside others, whose room it
 * would take, because a guess must not keep a guest from ever coming back. Unknown free space refuses nothing.
 */
export async function whyNoRoom(
  pve: PveReader,
  { node, vmid, volid, allocations, isAlone }: Restore,
): Promise<TranslatableMessage | null> {
  const refusal = (storage: string, size: number, free: number, key: 'no-room' | 'little-room' = 'no-room') =>
    say(`rebuild.${key}`, { storage, size: formatDisplaySize(size), free: formatDisplaySize(free) })
  let freeInAll = 0
  for (const { storage, bytes } of allocations) {
    const free = (await pve.space.usage({ node, storage }).catch(nullIfRefused))?.free ?? Infinity
    // Plain LVM allocates a whole volume at once.
    if (pve.storage.kind(node, storage) === 'lvm' && free < bytes) return refusal(storage, bytes, free)
    freeInAll += free
  }
  const storages = allocations.map(({ storage }) => storage)
  const isCompressed = /\.(?:zst|gz)$/.test(volid)
  // A Backup Server lists the size of a container's files, which ZFS compresses, but that of a VM's whole disks.
  const listsFiles = volid.includes(':backup/ct/') && !storages.some((id) => pve.storage.kind(node, id) === 'zfspool')
  if (storages.length === 0 || !(isCompressed || (listsFiles && !isAlone))) return null
  const bytes = await listedBytesOf(pve, node, vmid, volid)
  if (bytes <= freeInAll) return null
  return refusal(storages.join(', '), bytes, freeInAll, isCompressed ? 'no-room' : 'little-room')
}
