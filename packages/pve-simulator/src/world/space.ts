import { hidesUsage } from './backup-server.ts'
import { allocatedDrives, type Guest } from './guest.ts'
import type { Node } from './node.ts'
import type { ThinPool } from './node-space.ts'
import { addUsedBytes, isOnNode, totalBytesOn, usedBytesOn, type Storage } from './storage.ts'
import type { World } from './world.ts'

export const findThinPool = (node: Node, name: string | undefined): ThinPool | undefined =>
  node.space.thinPools.find(({ vg, lv }) => `${vg}/${lv}` === name)

export const thinPoolOf = ({ config }: Storage, node: Node): ThinPool | undefined =>
  findThinPool(node, `${config.vgname}/${config.thinpool}`)

export const storagesInPool = (world: World, node: Node, pool: ThinPool): Storage[] =>
  [...world.storages.values()].filter((storage) => isOnNode(storage, node.name) && thinPoolOf(storage, node) === pool)

export function setPoolFault(world: World, node: Node, pool: ThinPool, fault: ThinPool['fault']): void {
  pool.fault = fault
  for (const { offlineOn } of storagesInPool(world, node, pool))
    offlineOn[fault === 'damaged' ? 'add' : 'delete'](node.name)
}

/** PVE shows a failed thin pool as available and empty (docs/dev/pve-behaviour.md §8.6). */
export const reportedUsedBytes = (storage: Storage, node: Node): number =>
  thinPoolOf(storage, node)?.fault || hidesUsage(storage) ? 0 : usedBytesOn(storage, node.name)

export const reportedTotalBytes = (storage: Storage, node: Node): number =>
  hidesUsage(storage) ? 0 : totalBytesOn(storage, node.name)

/** Frees space on a storage, and in the thin pool or on the root disk below it. */
export function releaseBytes(storage: Storage, node: Node, bytes: number): void {
  // A Backup Server only frees space in its garbage collection, a day later.
  if (storage.type === 'pbs') return
  addUsedBytes(storage, node.name, -bytes)
  const pool = thinPoolOf(storage, node)
  if (pool) pool.used = Math.max(0, pool.used - bytes)
  if (storage.type === 'dir' && totalBytesOn(storage, node.name) === node.root)
    node.rootUsed = Math.max(0, node.rootUsed - bytes)
}

export function shrinkDirectory(node: Node, path: string, limit = 0): void {
  const before = node.space.directories.get(path) ?? 0
  if (before <= limit) return
  node.space.directories.set(path, limit)
  node.rootUsed = Math.max(0, node.rootUsed - before + limit)
}

const trimmed = new WeakSet<Guest>()

/** The share of a guest's disks that their storage holds. Until a trim, it includes deleted files. */
export const allocatedShareOf = (guest: Guest): number =>
  guest.diskUsed + (trimmed.has(guest) ? 0 : (1 - guest.diskUsed) / 4)

/** Returns the bytes that the guest reports as trimmed. Without `discard`, they never reach a VM's storage. */
export function trimGuest(world: World, node: Node, guest: Guest): number {
  let total = 0
  for (const drive of allocatedDrives(guest).filter(({ cdrom }) => !cdrom)) {
    const bytes = Math.floor(drive.size * (allocatedShareOf(guest) - guest.diskUsed))
    const storage = world.storages.get(drive.storage ?? '')
    if (storage && (guest.type === 'lxc' || drive.options.includes('discard=on'))) releaseBytes(storage, node, bytes)
    total += bytes
  }
  trimmed.add(guest)
  return total
}
