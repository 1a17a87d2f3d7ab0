import { ownerOfVolume, parseMounts, reportOutput, type Mount, type StorageConfig } from '@steward/pve-format'
import { isShare, isWithin, mountOf } from '@steward/verdicts/attachments'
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

type MountedAt = Pick<Mount, 'path' | 'type' | 'source'>

function rootOf(storage: StorageConfig, mounts: readonly MountedAt[]): string {
  if (storage.type !== 'zfspool')
    return (
      storageSetting(storage, 'path').replace(/(?<=.)\/$/, '') ||
      (isShare(storage.type) ? `/mnt/pve/${storage.storage}` : '')
    )
  const pool = storageSetting(storage, 'pool')
  return mounts.find(({ source }) => source === pool)?.path ?? (storageSetting(storage, 'mountpoint') || `/${pool}`)
}

/** Snippets count, because root on the node runs hook scripts. */
export function exposesGuests(path: string, root: string, { content = '' }: StorageConfig, vmid: number): boolean {
  if (!/images|rootdir|-vol|vm-state|backup|snippets/.test(content)) return false
  if (isWithin(root, path)) return true
  if (!isWithin(path, root)) return false
  const [name = ''] = path.slice(root.length + 1).split('/')
  return ['dump', 'images', 'private', 'snippets'].includes(name) || (ownerOfVolume(`storage:${name}`) ?? vmid) !== vmid
}

const shareAbove = (path: string, storages: readonly StorageConfig[]) =>
  storages.find((storage) => isShare(storage.type) && isWithin(path, rootOf(storage, [])))

export function describeHostDirectory(
  path: string,
  { node, vmid }: GuestNow,
  all: readonly StorageConfig[],
  mounts: readonly MountedAt[],
): HostDirectory {
  const storages = all.filter((storage) => isStorageOn(storage, node))
  const share = shareAbove(path, storages)
  const mount = mountOf(path, mounts)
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

/** A share is often mounted just before it is given to a container, so the saved settings would not have it. */
export async function readHostDirectory(path: string, guest: GuestNow, pve: PveReader): Promise<HostDirectory> {
  const storages = (await pve.get('/storage')).filter((storage) => isStorageOn(storage, guest.node))
  const report = shareAbove(path, storages)
    ? null
    : await pve.node.report(guest.node, { maxAgeSec: 30 }).catch(nullIfUnreadable)
  return describeHostDirectory(path, guest, storages, parseMounts((report && reportOutput(report, 'findmnt')) ?? ''))
}
