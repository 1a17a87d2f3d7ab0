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

/** A Backup Server lists the size of a VM's disks, and a storage may compress a plain archive, so neither says anything. */
async function compressedBytesOf(pve: PveReader, node: string, vmid: number, volid: string): Promise<number> {
  if (!/\.(?:zst|gz)$/.test(volid)) return 0
  const storage = parseVolume(volid)?.storage ?? ''
  const files = await pve.backup.files({ node, storage, vmid }).catch(nullIfRefused)
  return files?.find((file) => file.volid === volid)?.bytes ?? 0
}

type Restore = Pick<Placement, 'allocations'> & { node: string; vmid: number; volid: string }

/**
 * Refuses only a restore that certainly does not fit, because a guess could keep a guest from ever coming back. Free
 * space that is not known refuses nothing.
 */
export async function whyNoRoom(
  pve: PveReader,
  { node, vmid, volid, allocations }: Restore,
): Promise<TranslatableMessage | null> {
  const refusal = (storage: string, size: number, free: number) =>
    say('rebuild.no-room', { storage, size: formatDisplaySize(size), free: formatDisplaySize(free) })
  let freeInAll = 0
  for (const { storage, bytes } of allocations) {
    const free = (await pve.space.usage({ node, storage }).catch(nullIfRefused))?.free ?? Infinity
    // Plain LVM allocates a whole volume at once.
    if (pve.storage.kind(node, storage) === 'lvm' && free < bytes) return refusal(storage, bytes, free)
    freeInAll += free
  }
  const least = allocations.length > 0 ? await compressedBytesOf(pve, node, vmid, volid) : 0
  return freeInAll < least ? refusal(allocations.map(({ storage }) => storage).join(', '), least, freeInAll) : null
}
