import type { Node } from '../world/node.ts'
import { isOnNode, pathOf, totalBytesOn, usedBytesOn, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'
import { installedFstab } from './build.ts'
import { allDevices, findDevice, importedPools, type Disk, type Hardware, type Pool } from './model.ts'

export const mountPointOfPool = ({ name, mountpoint }: Pool): string => mountpoint ?? `/${name}`

const isBelow = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`)

export const disksOfPool = (hardware: Hardware, pool: Pool | undefined): Disk[] =>
  (pool?.members ?? [])
    .flatMap(({ name, replacement }) => [name, replacement ?? ''])
    .flatMap((name) => findDevice(hardware, name)?.disk ?? [])

const disksOfGroup = (hardware: Hardware, name: string): Disk[] =>
  allDevices(hardware).flatMap(({ disk, device }) => (device.group === name ? disk : []))

export const poolOfStorage = ({ pools }: Hardware, { type, config }: Storage): Pool | undefined =>
  pools.find(({ name }) => type === 'zfspool' && isBelow(String(config.pool), name))

const bootDisksOf = (hardware: Hardware): Disk[] =>
  hardware.root === 'lvm'
    ? disksOfGroup(hardware, 'pve')
    : disksOfPool(
        hardware,
        hardware.pools.find(({ name }) => name === 'rpool'),
      )

/** The disks with a directory's files, whether or not they are mounted at present. */
function disksOfPath(hardware: Hardware, path: string): Disk[] {
  const mount = hardware.mounts.find((candidate) => isBelow(path, candidate.path))
  const disk =
    findDevice(hardware, `UUID=${mount?.uuid}`)?.disk ??
    hardware.disks.find(({ given }) => given.mount && isBelow(path, given.mount))
  const pool = hardware.pools.find((candidate) => isBelow(path, mountPointOfPool(candidate)))
  return disk ? [disk] : pool ? disksOfPool(hardware, pool) : bootDisksOf(hardware)
}

/** None for a shared storage, and for a pool or volume group whose disks the world does not describe. */
function disksOfStorage({ hardware }: Node, storage: Storage): Disk[] {
  if (storage.shared) return []
  if (storage.type === 'zfspool') return disksOfPool(hardware, poolOfStorage(hardware, storage))
  const { vgname } = storage.config
  return vgname === undefined ? disksOfPath(hardware, pathOf(storage)) : disksOfGroup(hardware, String(vgname))
}

export const isOnBootDisk = (node: Node, storage: Storage): boolean =>
  disksOfStorage(node, storage).some((disk) => bootDisksOf(node.hardware).includes(disk))

export const isMountPoint = ({ hardware, description }: Node, path: string): boolean =>
  [
    ...(description.mounts ?? []),
    ...hardware.mounts.map((mount) => mount.path),
    ...importedPools(hardware).map(mountPointOfPool),
  ].includes(path)

/** Makes the storages on these disks available, after an import or a mount. */
export function activateStoragesOn(world: World, node: Node, disks: readonly Disk[]): void {
  for (const storage of world.storages.values())
    if (isOnNode(storage, node.name) && disksOfStorage(node, storage).some((disk) => disks.includes(disk)))
      storage.offlineOn.delete(node.name)
  world.touch()
}

/** A new installation finds volume groups by itself, but neither imports pools nor mounts file systems. */
export function forgetDataDisks({ hardware }: Node): void {
  for (const pool of hardware.pools) if (pool.name !== 'rpool') pool.state = 'foreign'
  hardware.mounts = hardware.mounts.filter(({ path }) => path === '/boot/efi')
  hardware.units = []
  hardware.fstab = installedFstab(hardware.root)
}

/** The size of each directory storage while its pool is away. */
const sizesOnPool = new WeakMap<Storage, { total: number; used: number }>()

/** Without its pool, a ZFS storage is inactive, but a directory is created anew on the root disk and stays active. */
export function setPoolState(world: World, node: Node, pool: Pool, state: Pool['state']): void {
  pool.state = state
  if (state === 'imported') activateStoragesOn(world, node, disksOfPool(node.hardware, pool))
  for (const storage of [...world.storages.values()].filter((other) => isOnNode(other, node.name))) {
    if (state !== 'imported' && poolOfStorage(node.hardware, storage) === pool) storage.offlineOn.add(node.name)
    if (storage.type !== 'dir' || !isBelow(pathOf(storage), mountPointOfPool(pool))) continue
    const own = sizesOnPool.get(storage) ?? {
      total: totalBytesOn(storage, node.name),
      used: usedBytesOn(storage, node.name),
    }
    sizesOnPool.set(storage, own)
    const { total, used } = state === 'imported' ? own : { total: node.root, used: node.rootUsed }
    storage.totalOn.set(node.name, total)
    storage.used.set(node.name, used)
    if (state === 'imported') sizesOnPool.delete(storage)
  }
  world.touch()
}
