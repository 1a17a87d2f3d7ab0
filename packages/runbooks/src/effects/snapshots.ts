import { isPveTrue, parseProperty, type ConfigValues } from '@steward/pve-format'
import { listChecks, warn } from '../define-runbook.ts'
import { say } from '../say.ts'
import { takesSpace, type DeletesSnapshot, type EffectGuest, type TakesSnapshot, type TakesSpace } from '../effect.ts'
import type { SafetyContext, EffectResult } from './result.ts'
import {
  usesVolumeChain,
  isZfs,
  formatDiskKeys,
  machineVersionChecks,
  storagesOfDisks,
  storedDisks,
  type StoredDisk,
} from './stored-disks.ts'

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
 * with a reservation needs as much free space as it holds.
 */
async function spaceFor(
  disk: StoredDisk,
  { guest, unattended, isRoutine }: TakesSnapshot,
  { pve }: SafetyContext,
): Promise<TakesSpace> {
  const place = { node: guest.node, storage: disk.storage }
  if (disk.traits?.kind === 'lvm' && usesVolumeChain(disk)) return takesSpace(place, 'reserved-snapshot', disk.size)
  if (isZfs(disk) && disk.traits?.sparse === false && guest.kind === 'qemu') {
    const volume = await pve.storage.volume({ ...place, volid: disk.volume })
    return takesSpace(place, 'reserved-snapshot', volume?.used ?? disk.size)
  }
  // A single snapshot is usually deleted long before the guest has rewritten its disks.
  return unattended
    ? takesSpace(place, 'unattended-snapshot', isRoutine ? null : disk.size)
    : takesSpace(place, 'snapshot', null)
}

export async function checkSnapshotDeletion({ guest }: DeletesSnapshot, context: SafetyContext): Promise<EffectResult> {
  const { disks } = await readDisks(guest, context)
  return { ...pauseOf(guest, disks), storages: storagesOfDisks(disks) }
}
