import { disksOfPool, isMountPoint, poolOfStorage } from '../../disks/storages.ts'
import type { ApiCall } from '../../protocol/context.ts'
import {
  acceptsPassword,
  datastores,
  hasOnlyNfs4,
  isReachable,
  isUnknownExport,
  nfsExports,
  smbShares,
} from '../../world/file-servers.ts'
import type { Node } from '../../world/node.ts'
import type { Storage } from '../../world/storage.ts'
import { datastoreError } from './scan.ts'

/**
 * Why a node cannot activate a storage with the password of this call, or null (pve-storage: `check_connection` and
 * `activate_storage` of each plugin).
 */
export function activationError(call: ApiCall, storage: Storage, node: Node): string | null {
  const { id, type, config } = storage
  const refusal = poolError(storage, node)
  if (refusal) return refusal
  const setting = (key: string) => String(config[key] ?? '')
  const server = setting('server')
  const offline = `storage '${id}' is not online`
  if (type === 'pbs') {
    const isKnown = storage.backupServer !== undefined || datastores.some(({ store }) => store === config.datastore)
    const missing = `Cannot find datastore '${setting('datastore')}', check permissions and existence!`
    const error = datastoreError(call, server) ?? (isKnown ? null : missing)
    return error && `${id}: ${error}`
  }
  if (!isReachable(server)) return offline
  if (type === 'nfs') {
    if (hasOnlyNfs4(server) && !setting('options').includes('vers=4')) return offline
    const path = setting('export')
    const isFirst = [...call.world.nodes.values()][0] === node
    const isDenied =
      isUnknownExport(path) || (!isFirst && nfsExports.some((share) => share.path === path && share.oneClient))
    return isDenied ? `mount error: mount.nfs: access denied by server while mounting ${server}:${path}` : null
  }
  if (type === 'cifs') {
    const share = smbShares.find((candidate) => candidate.share === config.share)
    if (config.username !== undefined && !acceptsPassword(call.text('password')))
      return `connection check for storage '${id}' failed - session setup failed: NT_STATUS_LOGON_FAILURE`
    if (!share) return offline
    return config.username === undefined && !share.allowsGuests
      ? `connection check for storage '${id}' failed - tree connect failed: NT_STATUS_ACCESS_DENIED`
      : null
  }
  const path = mountPointOf(config)
  return path === null || isMountPoint(node, path) ? null : offlineError({ id, config })
}

/** PVE passes on only the last line of what ZFS prints. */
export function poolError(storage: Storage, { hardware }: Node): string | null {
  const pool = poolOfStorage(hardware, storage)
  if (!pool || pool.state === 'imported') return null
  const failure = `could not activate storage '${storage.id}', zfs error:`
  if (disksOfPool(hardware, pool).length === 0) return `${failure} cannot import '${pool.name}': no such pool available`
  return pool.state === 'foreign'
    ? `${failure} The pool can be imported, use 'zpool import -f' to import the pool.`
    : null
}

function mountPointOf({ is_mountpoint: mount = '', path = '' }: Storage['config']): string | null {
  if (['', '0', 'no', 'false'].includes(String(mount))) return null
  return String(String(mount).startsWith('/') ? mount : path)
}

export function offlineError({ id, config }: Pick<Storage, 'id' | 'config'>): string {
  const path = mountPointOf(config)
  return path === null
    ? `storage '${id}' is not online`
    : `unable to activate storage '${id}' - directory is expected to be a mount point but is not mounted: '${path}'`
}
