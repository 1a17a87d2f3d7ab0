import type { StorageFault, StorageRow } from '@steward/contracts'
import type { Verdict } from './verdict.ts'

/** `full`: a thin pool that can be read, but fails every write to a new block. */
export type StorageVerdict = Verdict<
  'usable' | 'full' | 'unusable' | 'unknown',
  StorageFault['reason'] | 'node-offline'
>

export type StorageFacts = Pick<StorageRow, 'state' | 'unknown' | 'fault'>

/** Whether a node can use a storage. */
export function storageVerdict({ state, unknown, fault }: StorageFacts): StorageVerdict {
  if (unknown === 'node-offline' || unknown === 'node-silent')
    return { state: 'unusable', reason: 'node-offline', since: null }
  if (fault) {
    const { reason, since } = fault
    return { state: reason === 'data-full' || reason === 'metadata-full' ? 'full' : 'unusable', reason, since }
  }
  // Rows that an earlier release stored have no `fault`.
  if (unknown === 'read-failed') return { state: 'unusable', reason: 'inactive', since: null }
  return { state: state === 'available' && unknown === null ? 'usable' : 'unknown', reason: null, since: null }
}

/** Whether the storage itself has failed, as opposed to its node. */
export function hasStorageFailed(storage: StorageFacts): boolean {
  const { state, reason } = storageVerdict(storage)
  return state === 'unusable' && reason !== 'node-offline'
}

/** Whether PVE reports a storage's usage. It goes on doing so for one that hangs, so this does not say that it works. */
export const isStorageMeasured = ({ state }: Pick<StorageFacts, 'state'>): boolean => state === 'available'

/** Whether a storage responds without telling its size, as a Backup Server does to an account for one namespace. */
export const reportsNoSize = (storage: Pick<StorageRow, 'state' | 'max'>): boolean =>
  isStorageMeasured(storage) && storage.max === null

/** Whether a storage can be read. It may be full. */
export const isStorageActive = (storage: StorageFacts): boolean =>
  isStorageMeasured(storage) && !hasStorageFailed(storage)

/** Whether a storage should be suggested for new data. PVE also calls a hanging or full one available. */
export const acceptsData = (storage: StorageFacts): boolean =>
  storage.state === 'available' && storageVerdict(storage).reason === null

type StorageDefinition = { id: string; settings: Readonly<Record<string, string | undefined>> }
export type DependentStorage = { id: string; through: 'base' | 'mount' }

/** The storages that rest on another: an LVM on its iSCSI volume, or a directory below its mount point. */
export function dependentStoragesOf(storage: string, all: readonly StorageDefinition[]): DependentStorage[] {
  const { type = '', path = `/mnt/pve/${storage}` } = all.find(({ id }) => id === storage)?.settings ?? {}
  const isMounted = ['nfs', 'cifs', 'cephfs', 'glusterfs'].includes(type)
  return all.flatMap(({ id, settings }): DependentStorage[] => {
    if (id === storage) return []
    if (settings['base']?.startsWith(`${storage}:`)) return [{ id, through: 'base' }]
    return isMounted && `${settings['path']}/`.startsWith(`${path}/`) ? [{ id, through: 'mount' }] : []
  })
}
