import type { RunCheck } from '@steward/contracts'
import { isDataDisk, ownerOfVolume, parseDisks, type ConfigValues, type ZfsSnapshot } from '@steward/pve-format'
import { block, listChecks, warn } from '../define-runbook.ts'
import { findNewestSnapshot, snapshotsNewerThan } from '../shared/guest/newest-snapshot.ts'
import type { PveReader, SnapshotNow } from '../pve-reader.ts'
import { say } from '../say.ts'
import { foreignSnapshotsOf } from '../shared/zfs/datasets.ts'
import { lastBackupChecks } from './backups.ts'
import { readGuestNames, unreadGuestsCheck } from './disks.ts'
import type { EffectGuest, RollsBackSnapshot } from '../effect.ts'
import { createSafetyContext, type SafetyContext, type EffectResult } from './result.ts'
import { isInSnapshot, isZfs, formatDiskKeys, storagesOfDisks, storedDisks, type StoredDisk } from './stored-disks.ts'
import { datasetOf, listSnapshotsCommand, readZfsVolume } from './zfs-snapshots.ts'

/**
 * The storages that can only roll back to their newest snapshot (pve-storage: volume_rollback_is_possible of
 * ZFSPoolPlugin.pm, and of Plugin.pm and LVMPlugin.pm for chains).
 */
const newestOnly = (disks: readonly StoredDisk[]): string[] =>
  storagesOfDisks(disks.filter((disk) => isZfs(disk) || disk.traits?.chained))

/** Whether newer snapshots have to be deleted before a rollback to this one. */
export const rollsBackToNewestOnly = async (
  guest: EffectGuest,
  name: string,
  context: SafetyContext,
): Promise<boolean> =>
  newestOnly(await storedDisks(await context.pve.guest.snapshotConfig(guest, name), context, isInSnapshot)).length > 0

/** `unlisted`: the disks for which only the user can tell. */
type NewerForeign = { found: { disk: StoredDisk; dataset: string; newer: ZfsSnapshot[] }[]; unlisted: StoredDisk[] }

/** ZFS refuses a rollback past any newer snapshot. PVE deletes only those of its replication. */
async function newerForeignOn(
  disks: readonly StoredDisk[],
  { guest, name }: Pick<RollsBackSnapshot, 'guest' | 'name'>,
  own: readonly SnapshotNow[],
  pve: PveReader,
): Promise<NewerForeign> {
  const result: NewerForeign = { found: [], unlisted: [] }
  for (const disk of disks.filter(isZfs)) {
    const volume = await readZfsVolume(disk, guest.node, pve)
    const at = volume?.snapshots.findIndex((snapshot) => snapshot.name === name) ?? -1
    const newer = foreignSnapshotsOf(volume?.snapshots.slice(at + 1) ?? [], own)
    if (!volume || at === -1) result.unlisted.push(disk)
    else if (newer.length > 0) result.found.push({ disk, dataset: volume.name, newer })
  }
  return result
}

/** The snapshots of other tools that prevent a rollback to this one. */
export async function readNewerForeign(guest: EffectGuest, name: string, pve: PveReader): Promise<NewerForeign> {
  const disks = await storedDisks(await pve.guest.snapshotConfig(guest, name), createSafetyContext(pve), isInSnapshot)
  return newerForeignOn(disks, { guest, name }, await pve.guest.snapshots(guest), pve)
}

/** PVE rolls back the volumes of the snapshot, not the current ones (pve-guest-common: src/PVE/AbstractConfig.pm). */
export async function checkRollback(effect: RollsBackSnapshot, context: SafetyContext): Promise<EffectResult> {
  const { pve } = context
  const { guest, name, deletedFirst = pve.assumed?.deletedSnapshots ?? [] } = effect
  if (effect.isTakenByRun) {
    const limited = newestOnly(await storedDisks((await pve.safety.config(guest)) ?? {}, context, isInSnapshot))
    const says = say('guest-update.newest-only', { storages: limited.join(', ') })
    return { checks: limited.length > 0 ? [warn('newest', says)] : [] }
  }
  const [saved, now] = await Promise.all([pve.guest.snapshotConfig(guest, name), pve.guest.config(guest)])
  const disks = await storedDisks(saved, context, isInSnapshot)
  const storages = newestOnly(disks)
  const listed = storages.length === 0 ? [] : await pve.guest.snapshots(guest)
  const newest = findNewestSnapshot(listed.filter((snapshot) => !deletedFirst.includes(snapshot.name)))
  return {
    checks: listChecks(
      newest &&
        newest.name !== name &&
        block(
          'newest',
          say('snapshot.not-newest', {
            snapshot: newest.name,
            newer: snapshotsNewerThan(name, listed).length,
            storages: storages.join(', '),
          }),
        ),
      otherToolsChecks(await newerForeignOn(disks, effect, listed, pve), deletedFirst),
      await otherGuestChecks(guest, disks, pve),
      disks.length > 0 && (await unreadGuestsCheck(guest.vmid, pve)),
      // A rollback also discards changes that wait for a restart.
      settingChecks(guest, { saved, now: now.values, pending: Object.keys(now.pending) }),
      await lastBackupChecks(guest, disks.filter(isDataDisk), pve),
    ),
    storages: storagesOfDisks(disks),
  }
}

/** Checks for volumes that another guest uses by now. Those of Kubernetes, for example, move from one VM to another. */
async function otherGuestChecks(
  { vmid }: EffectGuest,
  disks: readonly StoredDisk[],
  pve: PveReader,
): Promise<RunCheck[]> {
  const checks = disks.map(async ({ volume: volid }) => {
    const others = (await pve.storage.usersOf(volid)).filter((user) => user !== vmid)
    if (others.length === 0) return []
    return [block(`disk-${volid}`, say('safety.rollback-others', { volid, guests: await readGuestNames(others, pve) }))]
  })
  return (await Promise.all(checks)).flat()
}

/** Configuration keys that PVE keeps at a rollback, or sets itself. */
const notRestored =
  /^(?:description|digest|lock|meta|parent|pending|snaptime|snapstate|snapshots|vmstate|vmgenid|running.+|unused\d+)$/

type Settings = { saved: ConfigValues; now: ConfigValues; pending: readonly string[] }

function settingChecks({ vmid }: EffectGuest, { saved, now, pending }: Settings): RunCheck[] {
  const differing = Object.keys({ ...saved, ...now }).filter((key) => !notRestored.test(key) && saved[key] !== now[key])
  const changed = [...new Set([...differing, ...pending])].toSorted()
  const before = new Set(parseDisks(saved).map(({ volume }) => volume))
  const detached = parseDisks(now).filter(
    (disk) => isDataDisk(disk) && ownerOfVolume(disk.volume) === vmid && !before.has(disk.volume),
  )
  return listChecks(
    changed.length > 0 && warn('settings', say('savepoint.settings-return', { settings: changed.join(', ') })),
    detached.length > 0 && warn('detached', say('put-back.detached', { keys: formatDiskKeys(detached) })),
  )
}

function otherToolsChecks({ found, unlisted }: NewerForeign, deletedFirst: readonly string[]): RunCheck[] {
  for (const { disk, dataset, newer } of found) {
    const left = newer.filter(({ name }) => !deletedFirst.includes(name))
    if (left.length === 0) continue
    const says = say('safety.zfs-newer', { count: left.length, snapshot: left.at(-1)?.name ?? '', disk: disk.key })
    return [{ ...block('other-tools', says), command: listSnapshotsCommand(dataset) }]
  }
  if (unlisted.length === 0) return []
  const params = { storages: storagesOfDisks(unlisted).join(', ') }
  if (deletedFirst.length === 0) return [warn('other-tools', say('safety.zfs-unlisted', params))]
  return unlisted.every(datasetOf)
    ? [warn('other-tools', say('safety.zfs-other-tools', params))]
    : [block('other-tools', say('safety.zfs-uncheckable', params))]
}
