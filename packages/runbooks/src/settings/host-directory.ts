import { ownerOfVolume, parseMounts, reportOutput, type Mount, type StorageConfig } from '@steward/pve-format'
import { isStorageOn, storageSetting } from '@steward/verdicts/disks'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'

/** What lies at and below a directory of a node. */
export type HostDirectory = {
  /** The type of its file system; null if that is not known. */
  type: string | null
  /** Whether a share or a whole storage lies in it, or it lies on a share. */
  isShared: boolean
  /** The storages whose disks or backups it exposes. */
  guestStorages: readonly string[]
}

export const isSmb = (type: string): boolean => type === 'cifs' || type === 'smb3'

/** Linux has no ID-mapped mounts for these, and PVE's start hook fails (mount_setattr(2); pve-container: lxc-pve-prestart-hook). */
export const refusesIdmap = (type: string): boolean =>
  isSmb(type) || /^(?:nfs4?|glusterfs|fuse\.(?:glusterfs|sshfs|rclone))$/.test(type)

const isShare = (type: string): boolean => refusesIdmap(type) || type.includes('ceph')

export const isWithin = (path: string, directory: string): boolean =>
  `${path}/`.startsWith(directory.replace(/\/?$/, '/'))

function rootOf(storage: StorageConfig, mounts: readonly Mount[]): string {
  if (storage.type !== 'zfspool')
    return (
      storageSetting(storage, 'path').replace(/(?<=.)\/$/, '') ||
      (isShare(storage.type) ? `/mnt/pve/${storage.storage}` : '')
    )
  const pool = storageSetting(storage, 'pool')
  return mounts.find(({ source }) => source === pool)?.path ?? (storageSetting(storage, 'mountpoint') || `/${pool}`)
}

function exposesGuests(path: string, root: string, { content = '' }: StorageConfig, vmid: number): boolean {
  if (!/images|rootdir|backup/.test(content)) return false
  if (isWithin(root, path)) return true
  if (!isWithin(path, root)) return false
  const [name = ''] = path.slice(root.length + 1).split('/')
  return ['dump', 'images', 'private'].includes(name) || (ownerOfVolume(`storage:${name}`) ?? vmid) !== vmid
}

/** A share is often mounted just before it is given to a container, so the saved settings would not have it. */
export async function readHostDirectory(
  path: string,
  { node, vmid }: GuestNow,
  pve: PveReader,
): Promise<HostDirectory> {
  const storages = (await pve.get('/storage')).filter((storage) => isStorageOn(storage, node))
  const share = storages.find((storage) => isShare(storage.type) && isWithin(path, rootOf(storage, [])))
  const report = share ? null : await pve.node.report(node, { maxAgeSec: 30 }).catch(nullIfUnreadable)
  const mounts = parseMounts((report && reportOutput(report, 'findmnt')) ?? '')
  const mount = mounts
    .filter((above) => isWithin(path, above.path))
    .toSorted((a, b) => a.path.length - b.path.length)
    .at(-1)
  // An automount only shows its type while it is in use.
  const type = share?.type ?? (mount && mount.type !== 'autofs' ? mount.type : null)
  const roots = storages
    .map((storage) => ({ storage, root: rootOf(storage, mounts) }))
    .filter(({ root }) => root !== '')
  return {
    type,
    isShared:
      isShare(type ?? '') ||
      roots.some(({ root }) => isWithin(root, path)) ||
      mounts.some((below) => isWithin(below.path, path) && (isShare(below.type) || below.type === 'autofs')),
    guestStorages: roots.flatMap(({ storage, root }) =>
      exposesGuests(path, root, storage, vmid) ? storage.storage : [],
    ),
  }
}
