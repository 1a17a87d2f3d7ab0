import { isPveTrue, parseProperty, type ConfigValues } from '@steward/pve-format'
import { listChecks, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { takesSpace, type DeletesSnapshot, type EffectGuest, type TakesSnapshot, type TakesSpace } from '../effect.ts'
import { readReservation } from './reservations.ts'
import { createSafetyContext, type SafetyContext, type EffectResult } from './result.ts'
import {
  usesVolumeChain,
  isInSnapshot,
  isZfs,
  formatDiskKeys,
  machineVersionChecks,
  storagesOfDisks,
  storedDisks,
  type StoredDisk,
} from './stored-disks.ts'
import { holdChecks, readZfsVolume } from './zfs-snapshots.ts'

async function readDisks(
  guest: EffectGuest,
  context: SafetyContext,
): Promise<{ values: ConfigValues; disks: StoredDisk[] }> {
  const values = (await context.pve.safety.config(guest)) ?? {}
  return { values, disks: await storedDisks(values, context) }
}

const isRunningVm = ({ kind, status }: EffectGuest): boolean => kind === 'qemu' && status === 'running'

/** QEMU does not run the VM while it makes or deletes a snapshot inside a qcow2 file (pve-docs: pvesm.adoc). */
function pauseOf(guest: EffectGuest, disks: readonly StoredDisk[]): Pick<EffectResult, 'checks' | 'impact'> {
  const internal = isRunningVm(guest)
    ? disks.filter((disk) => disk.volume.endsWith('.qcow2') && !usesVolumeChain(disk))
    : []
  if (internal.length === 0) return { checks: [] }
  return {
    checks: [warn('pause', say('safety.qcow2-pauses', { disks: formatDiskKeys(internal) }))],
    impact: { downtime: 'maybe', data: 'none', says: null },
  }
}

export async function checkSnapshot(effect: TakesSnapshot, context: SafetyContext): Promise<EffectResult> {
  const { guest } = effect
  const { values, disks } = await readDisks(guest, context)
  const pause = pauseOf(guest, disks)
  const hasFuse = guest.status === 'running' && isPveTrue(parseProperty(values['features'] ?? '').options['fuse'])
  return {
    ...pause,
    checks: listChecks(
      pause.checks,
      isRunningVm(guest) && (await machineVersionChecks(values, context)),
      hasFuse && warn('fuse', say('safety.fuse')),
    ),
    implies: await Promise.all(disks.map((disk) => spaceFor(disk, effect, context))),
  }
}

/**
 * LVM allocates a whole new volume for each link of a chain (pve-storage: src/PVE/Storage/LVMPlugin.pm). A ZFS volume
 * with a reservation needs as much free space as was written since its last snapshot.
 */
async function spaceFor(
  disk: StoredDisk,
  { guest, unattended, isRoutine }: TakesSnapshot,
  { pve }: SafetyContext,
): Promise<TakesSpace> {
  const place = { node: guest.node, storage: disk.storage }
  if (disk.traits?.kind === 'lvm' && usesVolumeChain(disk)) return takesSpace(place, 'reserved-snapshot', disk.size)
  const reservation = await readReservation(disk, guest, pve)
  if (reservation) {
    const bytes = reservation.writtenBytes ?? (await pve.storage.volume({ ...place, volid: disk.volume }))?.used
    return takesSpace(place, 'reserved-snapshot', bytes ?? disk.size)
  }
  // A single snapshot is usually deleted long before the guest has rewritten its disks.
  return unattended
    ? takesSpace(place, 'unattended-snapshot', isRoutine ? null : disk.size)
    : takesSpace(place, 'snapshot', null)
}

/** The guest's ZFS volumes that its snapshots include, as far as they can be listed. */
async function readSnapshotVolumes(guest: EffectGuest, context: SafetyContext) {
  const values = (await context.pve.safety.config(guest)) ?? {}
  const volumes = []
  for (const disk of (await storedDisks(values, context, isInSnapshot)).filter(isZfs))
    volumes.push(await readZfsVolume(disk, guest.node, context.pve))
  return volumes.filter((volume) => volume !== null)
}

/** The names of the guest's snapshots that have a ZFS hold on any disk. */
export const readHeldSnapshots = async (guest: EffectGuest, pve: PveReader): Promise<string[]> =>
  (await readSnapshotVolumes(guest, createSafetyContext(pve))).flatMap(({ snapshots }) =>
    snapshots.flatMap(({ name, isHeld }) => (isHeld ? name : [])),
  )

export async function checkSnapshotDeletion(
  { guest, name }: DeletesSnapshot,
  context: SafetyContext,
): Promise<EffectResult> {
  const { disks } = await readDisks(guest, context)
  const pause = pauseOf(guest, disks)
  const checks = [...pause.checks]
  for (const volume of name === undefined ? [] : await readSnapshotVolumes(guest, context)) {
    const destroyed = volume.snapshots.filter((snapshot) => snapshot.name === name)
    checks.push(...holdChecks(volume.name, destroyed))
  }
  return { ...pause, checks, storages: storagesOfDisks(disks) }
}
