import { heldSnapshotError, zfsVolumesOf } from '../disks/datasets.ts'
import { drivesOf, isRunning, type Drive, type Guest, type Snapshot } from '../world/guest.ts'
import { totalBytesOn, usedBytesOn, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'

const storedDrives = (world: World, guest: Pick<Guest, 'config'>): { drive: Drive; storage: Storage }[] =>
  drivesOf(guest.config).flatMap((drive) => {
    const storage = world.storages.get(drive.storage ?? '')
    return storage && !drive.cdrom && !drive.key.startsWith('unused') ? [{ drive, storage }] : []
  })

export const isZfs = ({ type }: Storage): boolean => type === 'zfspool' || type === 'zfs'
const isChained = ({ config }: Storage): boolean => Number(config['snapshot-as-volume-chain'] ?? 0) === 1

/**
 * Throws if a storage or QEMU would refuse the snapshot (pve-storage: src/PVE/Storage/*Plugin.pm; qemu-server:
 * qemu_volume_snapshot).
 */
export function requireSnapshotSupport(world: World, guest: Guest, name: string): void {
  const version = /pc-(?:i440fx-|q35-)?(\d+)\./.exec(String(guest.config['machine'] ?? ''))?.[1]
  const taken = new Map<Storage, number>()
  for (const { drive, storage } of storedDrives(world, guest)) {
    const isLink = isChained(storage) && drive.volid.endsWith('.qcow2')
    if (isLink && isRunning(guest) && Number(version ?? 10) < 10)
      throw new Error(`storage for '${drive.volid}' requires QEMU machine version >= 10.0`)
    const isReserved = isZfs(storage) && guest.type === 'qemu' && Number(storage.config['sparse'] ?? 0) !== 1
    const bytes = isLink && storage.type === 'lvm' ? drive.size : isReserved ? drive.size * guest.diskUsed : 0
    taken.set(storage, (taken.get(storage) ?? 0) + bytes)
    if (bytes > 0 && (taken.get(storage) ?? 0) > totalBytesOn(storage, guest.node) - usedBytesOn(storage, guest.node))
      throw new Error(
        isReserved ? `zfs error: cannot create snapshot '${name}': out of space` : 'not enough free space',
      )
  }
}

/** ZFS and volume chains can only roll back to the newest snapshot, even if another tool took that one. */
export function requireNewestSnapshot(world: World, guest: Guest, snapshot: Snapshot): void {
  const newest = guest.snapshots.toSorted((a, b) => b.snaptime - a.snaptime)[0]
  for (const { drive, storage } of storedDrives(world, { config: snapshot.config })) {
    const hasForeign = zfsVolumesOf(world, guest).some(
      (volume) =>
        volume.storage === storage && volume.snapshots.some(({ isForeign, at }) => isForeign && at > snapshot.snaptime),
    )
    if ((isZfs(storage) || isChained(storage)) && (newest !== snapshot || hasForeign))
      throw new Error(`can't rollback, '${snapshot.name}' is not most recent snapshot on '${drive.volid}'`)
  }
}

/** A rollback deletes the replication's own snapshots, so the next run starts from the one that was rolled back to. */
const rollbacks = new WeakMap<Guest, { name: string; at: number }>()
const replicationEverySec = 900

export const recordRollback = (world: World, guest: Guest, name: string): void =>
  void rollbacks.set(guest, { name, at: world.seconds() })
export const markReplicated = (guest: Guest): void => void rollbacks.delete(guest)

/** The last rollback, unless the guest was replicated since. */
export function unreplicatedRollback(world: World, guest: Guest | undefined): { name: string; at: number } | undefined {
  const rollback = guest && rollbacks.get(guest)
  return rollback && world.seconds() - rollback.at < replicationEverySec ? rollback : undefined
}

/** Throws if replication still needs this snapshot as its base (pve-guest-common: src/PVE/AbstractConfig.pm). */
export function requireNotReplicationBase(world: World, guest: Guest, name: string): void {
  const job = world.replications.find((replication) => replication.guest === guest.vmid && !replication.disable)
  if (job && unreplicatedRollback(world, guest)?.name === name)
    throw new Error(`snapshot '${name}' needed by replication job '${job.id}' - run replication first`)
}

/** PVE only learns of a hold from ZFS, when it has already set its lock. */
export function requireNoHold(world: World, guest: Guest, name: string): void {
  for (const volume of zfsVolumesOf(world, guest))
    if (volume.snapshots.some((snapshot) => snapshot.name === name && snapshot.isHeld))
      throw new Error(`zfs error: ${heldSnapshotError(`${volume.name}@${name}`)}`)
}
