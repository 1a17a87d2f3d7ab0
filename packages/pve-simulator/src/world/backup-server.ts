/** What a Proxmox Backup Server lets the account of a storage see and do (docs/dev/pve-behaviour.md §20). */
import type { StorageDescription, VolumeDescription } from './description.ts'

type ServerStorage = {
  config: Readonly<Record<string, string | number>>
  backupServer?: StorageDescription['backupServer']
}

export const accountNameOf = ({ config }: ServerStorage): string => String(config.username ?? 'root@pam')

/** '' is the datastore's root. */
export const namespaceOf = ({ config }: ServerStorage): string => String(config.namespace ?? '')

/** An account that the world does not describe has all rights. */
const accountOf = (storage: ServerStorage) =>
  storage.backupServer?.accounts?.[accountNameOf(storage)] ?? { role: 'DatastoreAdmin' }

const aclPathOf = (storage: ServerStorage): string =>
  ['/datastore', storage.config.datastore ?? 'store', namespaceOf(storage)].filter(Boolean).join('/')

/** The server reports zeros to an account without rights on the whole datastore. */
export const hidesUsage = (storage: ServerStorage): boolean => accountOf(storage).namespace !== undefined

/** Whether the storage's namespace is outside that of its account. */
function isOutsideNamespace(storage: ServerStorage): boolean {
  const { namespace } = accountOf(storage)
  return namespace !== undefined && !`${namespaceOf(storage)}/`.startsWith(`${namespace}/`)
}

function lacksNamespace(storage: ServerStorage): boolean {
  const name = namespaceOf(storage)
  return name !== '' && !(storage.backupServer?.namespaces?.includes(name) ?? !name.includes('missing'))
}

/** Why the server does not list the storage's backups, or null. */
export function listingError(storage: ServerStorage, vmid: number | undefined): string | null {
  if (isOutsideNamespace(storage)) return 'error listing snapshots - 403 Forbidden'
  return lacksNamespace(storage) && vmid === undefined ? 'error listing snapshots - 400 Bad Request' : null
}

/** Why the server refuses a new backup, or null. `otherOwner` has made the guest's earlier backups. */
export function writingError(storage: ServerStorage, otherOwner: string | undefined): string | null {
  if (isOutsideNamespace(storage)) return `missing permissions 'Datastore.Backup' on '${aclPathOf(storage)}'`
  if (lacksNamespace(storage)) return 'namespace not found'
  return otherOwner === undefined ? null : `backup owner check failed (${accountNameOf(storage)} != ${otherOwner})`
}

/** Why the server refuses to prune or delete, or null. */
export const pruningError = (storage: ServerStorage): string | null =>
  accountOf(storage).role === 'DatastoreBackup'
    ? `permission check failed - missing Datastore.Modify|Datastore.Prune on ${aclPathOf(storage)}`
    : null

export const isInNamespace = (storage: ServerStorage, { namespace }: VolumeDescription): boolean =>
  namespace === undefined || namespace === namespaceOf(storage)

export const isOwnedByOther = (storage: ServerStorage, { owner }: VolumeDescription): boolean =>
  owner !== undefined && owner !== accountNameOf(storage)

/** Only an administrator sees the backups of other owners. */
export const isListedByServer = (storage: ServerStorage, volume: VolumeDescription): boolean =>
  isInNamespace(storage, volume) && (accountOf(storage).role === 'DatastoreAdmin' || !isOwnedByOther(storage, volume))
