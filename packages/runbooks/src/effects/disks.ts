import type { RunCheck } from '@steward/contracts'
import { ownerOfVolume, parseDisks, type Disk } from '@steward/pve-format'
import { block, listChecks, ok } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { volumeInUseMessage } from '../shared/volume-in-use.ts'
import { lastBackupChecks } from './backups.ts'
import type { DeletesDisks } from '../effect.ts'
import type { SafetyContext, EffectResult } from './result.ts'

export async function checkDiskDeletion(effect: DeletesDisks, { pve }: SafetyContext): Promise<EffectResult> {
  const { guest, by, keys, isElsewhere } = effect
  if (!guest) return { checks: [] }
  const isGone = by === 'undo' && (await pve.guest.find(guest.vmid)) === null
  const all = isElsewhere || isGone ? [] : parseDisks((await pve.guest.config(guest)).values)
  const own = all.filter(({ key, volume }) => ownerOfVolume(volume) === guest.vmid && (keys?.includes(key) ?? true))
  return {
    checks: listChecks(
      !isElsewhere && (await quorumCheck(guest.node, pve)),
      await sharedDiskChecks(own, { ...effect, guest }, pve),
      by === 'removal' && (await lastBackupChecks(guest, own, pve)),
      // A restore stops the guest first, so the check for stopping Steward's own guest already refuses it and lists the
      // commands.
      keys === undefined &&
        by !== 'restore' &&
        pve.self.vmid === guest.vmid &&
        block('self', say('check.self-refused', { name: guest.name })),
    ),
    storages: own.flatMap(({ storage }) => storage ?? []),
  }
}

/** Without quorum, PVE destroys the disks and then fails at the configuration (docs/dev/pve-behaviour.md §6.3). */
const quorumCheck = async (node: string, pve: PveReader): Promise<RunCheck> =>
  (await pve.cluster.quorate(node, { fresh: true })) === true
    ? ok('quorum', say('check.quorum-ok'))
    : block('quorum', say('delete.no-quorum'))

/**
 * PVE deletes every volume with the guest's VMID in its name, even if another guest uses it (qemu-server:
 * src/PVE/QemuServer.pm, destroy_vm).
 */
async function sharedDiskChecks(
  disks: readonly Disk[],
  { guest, by }: Pick<DeletesDisks, 'by'> & { guest: { vmid: number } },
  pve: PveReader,
): Promise<RunCheck[]> {
  const checks = disks.map(async ({ volume: volid }) => {
    const others = (await pve.storage.usersOf(volid)).filter((vmid) => vmid !== guest.vmid)
    const inUse = volumeInUseMessage(others)
    if (inUse === null) return []
    if (by === 'undo') return [block(`disk-${volid}`, inUse)]
    return [block(`disk-${volid}`, say('delete.disk-used', { volid, guests: await readGuestNames(others, pve) }))]
  })
  return (await Promise.all(checks)).flat()
}

/** The names of these guests. One that the user may not see is named by its VMID. */
export async function readGuestNames(vmids: readonly number[], pve: PveReader): Promise<string> {
  const names = vmids.map(async (vmid) => (await pve.guest.ownerOf(vmid))?.name ?? String(vmid))
  return (await Promise.all(names)).join(', ')
}
