import { parseBackupName } from '@steward/pve-format'
import type { BackupFile, SpaceUsage } from '../pve-reader.ts'
import type { Inventory } from './inventory.ts'
import { safeShare, shareOf, sum } from './limits.ts'

/** A backup tends to be a little larger than the one before. */
const growthFactor = 1.05

export type NextBackup = { name: string; bytes: number }

/** The newest first. `bytes` is what deleting one frees. */
export const backupsIn = ({ volumes }: Inventory): (BackupFile & { notes: string })[] =>
  volumes
    .flatMap(({ vmid, takenAt, ...file }) =>
      file.content === 'backup' && vmid !== null && takenAt !== null && parseBackupName(file.volid)
        ? [{ ...file, vmid, takenAt, bytes: file.used }]
        : [],
    )
    .toSorted((a, b) => b.takenAt - a.takenAt)

const ownBackupsByGuest = (inventory: Inventory) =>
  Map.groupBy(
    backupsIn(inventory).filter(({ former }) => !former),
    ({ vmid }) => vmid,
  )

/** The largest backup to expect. PVE prunes only after it has written one, so this much must always be free. */
export function largestNextBackup(inventory: Inventory): NextBackup | null {
  const backups = ownBackupsByGuest(inventory)
  const expected = inventory.guests.flatMap(({ vmid, name, node }) => {
    const last = backups.get(vmid)?.[0]?.bytes
    return last && (inventory.shared || node === inventory.node) ? { name, bytes: Math.ceil(last * growthFactor) } : []
  })
  return expected.toSorted((a, b) => b.bytes - a.bytes)[0] ?? null
}

/** `isLasting`: a job will bring each guest up to the number that is kept. */
type Pruning = { guests: readonly { vmid: number }[]; usual: number; isLasting: boolean }

/**
 * How many backups of each guest leave room for the next one, and if possible a safe usage. null if the storage has room
 * now, or for the usual number.
 */
export function countThatFits(
  inventory: Inventory,
  usage: SpaceUsage,
  { guests, usual, isLasting }: Pruning,
): number | null {
  const needed = largestNextBackup(inventory)?.bytes
  if (needed === undefined) return null
  const backups = ownBackupsByGuest(inventory)
  const sizes = guests.map(
    ({ vmid }) => backups.get(vmid)?.flatMap((file) => (file.protected ? [] : (file.bytes ?? 0))) ?? [],
  )
  const gainAt = (kept: number) =>
    sum(sizes.map((own) => sum(own.slice(kept)) - (isLasting ? Math.max(0, kept - own.length) * (own[0] ?? 0) : 0)))
  const fits = (gain: number) => usage.free + gain >= needed
  const isSafe = (gain: number) =>
    fits(gain) && shareOf({ used: usage.used - gain, free: usage.free + gain }) < safeShare
  if (isSafe(0)) return null
  const counts = Array.from({ length: usual }, (_, fewer) => usual - fewer)
  // A lower usage alone is not worth being left with a single backup.
  const count =
    counts.find((kept) => kept > 1 && isSafe(gainAt(kept))) ?? counts.find((kept) => fits(gainAt(kept))) ?? 1
  return count < usual ? count : null
}
