import type { Mount, StorageConfig } from '@steward/pve-format'

type Known = {
  /** The imported pools of the node. */
  pools: readonly string[]
  /** Its storages. */
  storages: readonly Pick<StorageConfig, 'type' | 'pool'>[]
  /** From its saved settings. */
  mounts: readonly Mount[] | null
  /** The pool on which the storage was last seen. */
  former?: string | undefined
}

const poolOfDataset = (dataset: string): string => dataset.split('/')[0] ?? ''

/**
 * The ZFS pool on which a storage belongs, whether or not it is imported. PVE does not know that of a directory, and
 * creates it anew on the root disk while the pool is missing.
 */
export function zfsPoolOf(
  { type, pool, path }: Pick<StorageConfig, 'type' | 'pool' | 'path'>,
  { pools, storages, mounts, former }: Known,
): string | null {
  if (type === 'zfspool') return pool ? poolOfDataset(pool) : null
  if (type !== 'dir' || !path) return null
  const [nearest] = (mounts ?? [])
    .filter((mount) => `${path}/`.startsWith(mount.path.replace(/\/?$/, '/')))
    .toSorted((a, b) => b.path.length - a.path.length)
  const mounted = nearest?.type === 'zfs' ? poolOfDataset(nearest.source) : null
  if (nearest && nearest.path !== '/') return mounted
  if (former !== undefined && !pools.includes(former)) return former
  const ofStorages = storages.flatMap((other) => (other.type === 'zfspool' ? poolOfDataset(other.pool ?? '') : []))
  // By default, a pool is mounted under its name.
  const named = [...pools, ...ofStorages].find((name) => name === path.split('/')[1])
  return named ?? mounted ?? (!nearest && path === '/var/lib/vz' && pools.includes('rpool') ? 'rpool' : null)
}
