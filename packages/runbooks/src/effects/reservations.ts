import { formatDisplaySize } from '@steward/pve-format'
import { block } from '../define-runbook.ts'
import type { EffectGuest, TakesSpace } from '../effect.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { overridableBlock, type SafetyCheck, type SafetyContext } from './result.ts'
import { isZfs, storedDisks, type StoredDisk } from './stored-disks.ts'
import { readZfsVolume } from './zfs-snapshots.ts'

/** `writtenBytes`: since its newest snapshot, if that is known. */
type Reservation = { isCertain: boolean; writtenBytes: number | null }

/**
 * The ZFS reservation of a VM's disk; null if it has none. The storage's `sparse` only applied when the disk was
 * created, so it is a guess.
 */
export async function readReservation(
  disk: StoredDisk,
  guest: EffectGuest,
  pve: PveReader,
): Promise<Reservation | null> {
  if (!isZfs(disk) || guest.kind !== 'qemu') return null
  const { hasReservation = null, writtenBytes = null } = (await readZfsVolume(disk, guest.node, pve)) ?? {}
  return (hasReservation ?? disk.traits?.sparse === false) ? { isCertain: hasReservation !== null, writtenBytes } : null
}

/** The block for a disk whose added space is taken at once and does not fit; null for any other use of space. */
export async function thickGrowthChecks(
  { storage, bytes, grown }: TakesSpace,
  free: number | null,
  context: SafetyContext,
): Promise<SafetyCheck[] | null> {
  if (!grown || bytes === null || free === null || bytes <= free) return null
  const values = (await context.pve.safety.config(grown.guest)) ?? {}
  const [disk] = await storedDisks(values, context, ({ key }) => key === grown.key)
  if (!disk) return null
  const reservation =
    disk.traits?.kind === 'lvm' ? { isCertain: true } : await readReservation(disk, grown.guest, context.pve)
  const says = say('safety.growth-too-much', { storage, size: formatDisplaySize(bytes), free: formatDisplaySize(free) })
  return reservation && [reservation.isCertain ? block('room', says) : overridableBlock('room', 'growth', says, [])]
}
