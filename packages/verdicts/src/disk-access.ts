/** How a node gets at a disk of a guest from another node. `local` and `no-storage`: it does not. */
export type DiskAccess = 'shared' | 'replica' | 'local' | 'no-storage'

type Target = {
  /** The storages available on the node. */
  storages: readonly { storage: string; shared: boolean }[]
  /** Replication copies the disk to the node. */
  hasReplica: boolean
}

export function diskAccessOn({ storages, hasReplica }: Target, storage: string): DiskAccess {
  const found = storages.find((row) => row.storage === storage)
  if (!found) return 'no-storage'
  return found.shared ? 'shared' : hasReplica ? 'replica' : 'local'
}
