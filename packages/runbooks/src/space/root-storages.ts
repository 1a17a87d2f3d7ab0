import type { PveReader, StorageConfigNow } from '../pve-reader.ts'
import { readStorageConfigs } from '../storage/config/resource.ts'
import { mebibyte } from './limits.ts'

/** `isDataset`: it has its own dataset in the root disk's ZFS pool, so the root disk's usage leaves it out. */
export type RootStorage = StorageConfigNow & { isDataset: boolean }

/** On ZFS, even the size of a file system moves between two measurements. */
const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= Math.max(16 * mebibyte, a / 100)

/** The storages that take their space from the root disk. PVE does not report mounts, so their sizes have to show it. */
export async function findRootStorages(pve: PveReader, node: string): Promise<RootStorage[]> {
  const sizes = await pve.space.polledSizes(node)
  const root = sizes.find(({ storage }) => storage === undefined)
  return (await readStorageConfigs(pve)).flatMap((config): RootStorage[] => {
    const own = sizes.find(({ storage }) => storage === config.id)
    if (!root || !own) return []
    const { type, path, pool } = config.settings
    const hasSameSize = own.total === root.total || (isNear(own.total, root.total) && isNear(own.used, root.used))
    if ((type === 'dir' || type === 'btrfs') && hasSameSize) return [{ ...config, isDataset: false }]
    // Any two full disks have the same free space, so only the installer's datasets count.
    const isOfInstaller = type === 'zfspool' ? pool === 'rpool/data' : path === '/var/lib/vz'
    return isOfInstaller && isNear(own.total - own.used, root.total - root.used) ? [{ ...config, isDataset: true }] : []
  })
}
