import type { RunCheck } from '@steward/contracts'
import { isPveFalse, ownerOfVolume, parseDisks, type Disk } from '@steward/pve-format'
import { block, listChecks, ok, warn } from '../define-runbook.ts'
import type { PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { volumeInUseMessage } from '../shared/volume-in-use.ts'
import { lastBackupChecks } from './backups.ts'
import type { DeletesDisks, MovesDisks } from '../effect.ts'
import type { SafetyContext, EffectResult } from './result.ts'
import { isInSnapshot, storedDisks, type StoredDisk } from './stored-disks.ts'
import { checkForeignSnapshots } from './zfs-snapshots.ts'

export async function checkDiskDeletion(effect: DeletesDisks, context: SafetyContext): Promise<EffectResult> {
  const { pve } = context
  const { guest, by, keys, isElsewhere, orphan } = effect
  if (orphan) {
    const { node, volid } = orphan
    const disks = await storedDisks({ unused0: volid }, context, () => true)
    const result = await checkForeignSnapshots(disks, { node, name: volid }, pve)
    return { ...result, checks: listChecks(result.checks, await unreadGuestsCheck(null, pve)) }
  }
  if (!guest) return { checks: [] }
  const isGone = by === 'undo' && (await pve.guest.find(guest.vmid)) === null
  const values = isElsewhere || isGone ? {} : (await pve.guest.config(guest)).values
  const isOwn = ({ key, volume }: Disk) => ownerOfVolume(volume) === guest.vmid && (keys?.includes(key) ?? true)
  const own = parseDisks(values).filter(isOwn)
  // A VM's restore keeps the volumes that the VM does not use.
  const isFreed = (disk: Disk) => isOwn(disk) && !(by === 'restore' && guest.kind === 'qemu' && disk.role === 'unused')
  const snapshots = await checkForeignSnapshots(
    by === 'undo' ? [] : await storedDisks(values, context, isFreed),
    guest,
    pve,
  )
  return {
    ...snapshots,
    checks: listChecks(
      !isElsewhere && (await quorumCheck(guest.node, pve)),
      await sharedDiskChecks(own, { ...effect, guest }, pve),
      own.length > 0 && by !== 'undo' && (await unreadGuestsCheck(guest.vmid, pve)),
      snapshots.checks,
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

export async function checkDiskMove(effect: MovesDisks, context: SafetyContext): Promise<EffectResult> {
  const { guest } = effect
  const result = await checkForeignSnapshots(await disksFreedBy(effect, context), guest, context.pve)
  // Nobody expects a move to lose anything, so snapshots that cannot be ruled out count as lost.
  const isUnlisted = result.checks.some(({ unchecked }) => unchecked)
  const impact = { downtime: 'none', data: 'lost', says: say('safety.zfs-may-cost') } as const
  return { ...(isUnlisted && { confirm: guest.name, impact }), ...result }
}

async function disksFreedBy(effect: MovesDisks, context: SafetyContext): Promise<StoredDisk[]> {
  const { pve } = context
  const { guest } = effect
  const values = (await pve.safety.config(guest)) ?? {}
  if ('key' in effect) return storedDisks(values, context, ({ key }) => key === effect.key)
  const local = (await storedDisks(values, context, isInSnapshot)).filter(({ traits }) => traits?.kind === 'zfspool')
  // A replicated volume stays behind as the new replica.
  const isReplicated =
    local.length > 0 && (await pve.guest.replication(guest)).some(({ target }) => target === effect.target)
  return local.filter(({ options }) => !isReplicated || isPveFalse(options['replicate']))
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
    if (by === 'undo') return [block(`disk-${volid}`, inUse, 'other-guests')]
    return [block(`disk-${volid}`, say('delete.disk-used', { volid, guests: await readGuestNames(others, pve) }))]
  })
  return (await Promise.all(checks)).flat()
}

/** Does not name the guests, which may be hidden from the user. */
export async function unreadGuestsCheck(owner: number | null, pve: PveReader): Promise<RunCheck | null> {
  const isIncomplete = (await pve.storage.unreadGuests()).some((vmid) => vmid !== owner)
  return isIncomplete ? { ...warn('guests-unread', say('delete.guests-unread')), unchecked: true } : null
}

/** The names of these guests. One that the user may not see is named by its VMID. */
export async function readGuestNames(vmids: readonly number[], pve: PveReader): Promise<string> {
  const names = vmids.map(async (vmid) => (await pve.guest.ownerOf(vmid))?.name ?? String(vmid))
  return (await Promise.all(names)).join(', ')
}
