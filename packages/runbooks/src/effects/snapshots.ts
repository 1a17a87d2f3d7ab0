import type { RunCheck } from '@steward/contracts'
import {
  isAtLeast,
  isDataDisk,
  isOn,
  parseDisks,
  parseProperty,
  type ConfigValues,
  type Disk,
} from '@steward/pve-format'
import { isDataset } from '../channel/commands.ts'
import { block, warn } from '../define-runbook.ts'
import type { PveReader, StorageTraits } from '../pve-reader.ts'
import { say } from '../say.ts'
import { lastBackupCheck } from './backups.ts'
import {
  takesSpace,
  type DeletesSnapshot,
  type EffectGuest,
  type RollsBackSnapshot,
  type TakesSnapshot,
  type TakesSpace,
} from './effect.ts'
import { ownGuestChecks } from './guest-power.ts'
import type { Context, EffectResult } from './result.ts'

type StoredDisk = Disk & { storage: string; traits: StorageTraits | undefined }

async function readDisks(guest: EffectGuest, context: Context): Promise<{ values: ConfigValues; disks: StoredDisk[] }> {
  const { safety } = context.pve
  const [config, traits] = await Promise.all([
    safety.config(guest),
    context.once('traits', '', () => safety.storageTraits()),
  ])
  const values = config ?? {}
  const disks = parseDisks(values).flatMap((disk) =>
    isDataDisk(disk) && disk.storage !== null
      ? [{ ...disk, storage: disk.storage, traits: traits.get(disk.storage) }]
      : [],
  )
  return { values, disks }
}

const isRunningVm = ({ kind, status }: EffectGuest): boolean => kind === 'qemu' && status === 'running'
const isZfs = ({ traits }: StoredDisk): boolean => traits?.kind === 'zfspool' || traits?.kind === 'zfs'
const isChained = ({ traits, volume }: StoredDisk): boolean => traits?.chained === true && volume.endsWith('.qcow2')
const keysOf = (disks: readonly Disk[]): string => disks.map(({ key }) => key).join(', ')
const storagesOf = (disks: readonly StoredDisk[]): string[] => [...new Set(disks.map(({ storage }) => storage))]

/** QEMU does not run the VM while it makes or deletes a snapshot inside a qcow2 file (pve-docs: pvesm.adoc). */
function pauseOf(guest: EffectGuest, disks: readonly StoredDisk[]): Pick<EffectResult, 'checks' | 'impact'> {
  const internal = isRunningVm(guest) ? disks.filter((disk) => disk.volume.endsWith('.qcow2') && !isChained(disk)) : []
  if (internal.length === 0) return { checks: [] }
  return {
    checks: [warn('pause', say('safety.qcow2-pauses', { disks: keysOf(internal) }))],
    impact: { downtime: 'maybe', data: 'none', says: null },
  }
}

export async function checkSnapshot(effect: TakesSnapshot, context: Context): Promise<EffectResult> {
  const { guest } = effect
  const { values, disks } = await readDisks(guest, context)
  const pause = pauseOf(guest, disks)
  const hasFuse = guest.status === 'running' && isOn(parseProperty(values['features'] ?? '').options['fuse'])
  return {
    ...pause,
    checks: [
      ...pause.checks,
      ...(isRunningVm(guest) && disks.some(isChained) ? machineChecks(values) : []),
      ...(hasFuse ? [warn('fuse', say('safety.fuse'))] : []),
    ],
    implies: await Promise.all(disks.map((disk) => spaceFor(disk, effect, context))),
  }
}

/** Windows VMs keep the version of their creation (qemu-server: src/PVE/QemuServer.pm, qemu_volume_snapshot). */
function machineChecks({ machine = '' }: ConfigValues): RunCheck[] {
  const version = /\bpc-(?:i440fx-|q35-)?(\d+\.\d+)/.exec(machine)?.[1]
  return version === undefined || isAtLeast(version, '10.0')
    ? []
    : [block('machine', say('safety.machine-too-old', { version }))]
}

/**
 * LVM allocates a whole new volume for each link of a chain (pve-storage: src/PVE/Storage/LVMPlugin.pm). A ZFS volume
 * with a reservation needs as much free space as it holds.
 */
async function spaceFor(disk: StoredDisk, { guest, unattended }: TakesSnapshot, { pve }: Context): Promise<TakesSpace> {
  const place = { node: guest.node, storage: disk.storage }
  if (disk.traits?.kind === 'lvm' && isChained(disk)) return takesSpace(place, 'reserved-snapshot', disk.size)
  if (isZfs(disk) && disk.traits?.sparse === false && guest.kind === 'qemu') {
    const volume = await pve.storage.volume({ ...place, volid: disk.volume })
    return takesSpace(place, 'reserved-snapshot', volume?.used ?? disk.size)
  }
  // A single snapshot is usually deleted long before the guest has rewritten its disks.
  return unattended ? takesSpace(place, 'unattended-snapshot', disk.size) : takesSpace(place, 'snapshot', null)
}

export async function checkSnapshotDeletion({ guest }: DeletesSnapshot, context: Context): Promise<EffectResult> {
  const { disks } = await readDisks(guest, context)
  return { ...pauseOf(guest, disks), storages: storagesOf(disks) }
}

/** pve-storage: volume_rollback_is_possible of ZFSPoolPlugin.pm, and of Plugin.pm and LVMPlugin.pm for chains. */
const newestOnly = (disks: readonly StoredDisk[]): string[] =>
  storagesOf(disks.filter((disk) => isZfs(disk) || disk.traits?.chained))

/** Whether newer snapshots have to be deleted before a rollback. */
export const rollsBackToNewestOnly = async (guest: EffectGuest, context: Context): Promise<boolean> =>
  newestOnly((await readDisks(guest, context)).disks).length > 0

export async function checkRollback(effect: RollsBackSnapshot, context: Context): Promise<EffectResult> {
  const { guest, name, deletedFirst = [] } = effect
  const { pve } = context
  const { disks } = await readDisks(guest, context)
  const storages = newestOnly(disks)
  const listed = storages.length === 0 ? [] : await pve.guest.snapshots(guest)
  const [newest] = listed
    .filter((one) => !deletedFirst.includes(one.name))
    .toSorted((a, b) => (b.takenAt ?? 0) - (a.takenAt ?? 0))
  const known = listed.map((one) => one.name)
  return {
    checks: [
      ...(newest && newest.name !== name
        ? [block('newest', say('snapshot.not-newest', { snapshot: newest.name, storages: storages.join(', ') }))]
        : []),
      ...(await otherToolsChecks(effect, { disks: disks.filter(isZfs), known }, pve)),
      await lastBackupCheck(guest, pve),
      ...ownGuestChecks(guest, pve, 'warning'),
    ],
    storages: storagesOf(disks),
  }
}

/** ZFS refuses a rollback past any newer snapshot. PVE deletes only those of its replication. */
async function otherToolsChecks(
  { guest, name, deletedFirst = [] }: RollsBackSnapshot,
  { disks, known }: { disks: readonly StoredDisk[]; known: readonly string[] },
  pve: PveReader,
): Promise<RunCheck[]> {
  const unlisted: StoredDisk[] = []
  for (const disk of disks) {
    const all = await listOnZfs(disk, guest.node, pve)
    if (all === null || !all.includes(name)) {
      unlisted.push(disk)
      continue
    }
    const newer = all.slice(all.indexOf(name) + 1).filter((one) => !known.includes(one) && !one.startsWith('__replicate_'))
    if (newer.length > 0)
      return [block('other-tools', say('safety.zfs-newer', { count: newer.length, snapshot: newer.at(-1) ?? '', disk: disk.key }))]
  }
  return unlisted.length > 0 && deletedFirst.length > 0
    ? [warn('other-tools', say('safety.zfs-other-tools', { storages: storagesOf(unlisted).join(', ') }))]
    : []
}

/** The oldest first; null without SSH access, and for a pool on another host. */
async function listOnZfs({ traits, volume }: StoredDisk, node: string, pve: PveReader): Promise<string[] | null> {
  // The name of a linked clone begins with its base.
  const dataset = `${traits?.pool ?? ''}/${volume.split(/[:/]/).at(-1) ?? ''}`
  if (traits?.kind !== 'zfspool' || !isDataset(dataset)) return null
  const printed = await pve.node.printed({ name: 'zfs-snapshots', dataset }, node)
  return printed?.status === 0 ? printed.output.split('\n').flatMap((line) => line.split('@')[1] ?? []) : null
}
