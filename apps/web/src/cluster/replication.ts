import type { StorageRow } from '@steward/contracts'

/** Whether two nodes have a ZFS storage of the same name. A user who sees no storages may still replicate. */
export function canReplicate(storages: readonly StorageRow[]): boolean {
  const names = storages.flatMap(({ kind, storage }) => (kind === 'zfspool' ? storage : []))
  return storages.length === 0 || new Set(names).size < names.length
}
