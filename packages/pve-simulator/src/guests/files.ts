import type { FlockMode } from '../tasks/flock.ts'
import { nextPid } from '../tasks/process.ts'
import type { TaskWorker } from '../tasks/task.ts'
import { allocatedDrives, drivesOf, isCloudInitVolume, lockOf, type Drive, type Guest } from '../world/guest.ts'
import { isFileBased, pathOf, totalBytesOn, type Storage } from '../world/storage.ts'
import type { World } from '../world/world.ts'

const flockFile = (guest: Pick<Guest, 'type' | 'vmid'>): string =>
  guest.type === 'lxc' ? `/run/lock/lxc/pve-config-${guest.vmid}.lock` : `/var/lock/qemu-server/lock-${guest.vmid}.conf`

const configFolder = (guest: Pick<Guest, 'type'>): string => (guest.type === 'lxc' ? 'lxc' : 'qemu-server')

let writer = 150

/** Throws if pmxcfs is read-only. PVE writes to a temporary file first, so that file's name appears in the error. */
export function requireWritableConfig(world: World, guest: Pick<Guest, 'type' | 'vmid' | 'node'>): void {
  const node = world.nodes.get(guest.node)
  if (node && world.isWritable(node)) return
  writer = nextPid(writer)
  throw new Error(
    `unable to open file '/etc/pve/nodes/${guest.node}/${configFolder(guest)}/${guest.vmid}.conf.tmp.${writer}' - Permission denied`,
  )
}

export function lockedErrorMessage(guest: Guest): string {
  return `${guest.type === 'lxc' ? 'CT' : 'VM'} is locked (${lockOf(guest) ?? ''})`
}

export function requireUnlocked(guest: Guest): void {
  if (lockOf(guest) !== undefined) throw new Error(lockedErrorMessage(guest))
}

/** Finds a drive's storage that no longer exists, which PVE checks before the volume. */
export const findMissingStorage = (world: World, guest: Guest): string | undefined =>
  drivesOf(guest.config).find(
    ({ key, storage }) => storage !== undefined && !key.startsWith('unused') && !world.storages.has(storage),
  )?.storage

export const takeFlock = (worker: TaskWorker, guest: Guest, seconds = 10, mode?: FlockMode): Promise<void> =>
  worker.lock(guest.flock, flockFile(guest), seconds, mode)

/** Runs `work` under a guest's lock file. Calls without a task wait ten seconds for the lock, then fail. */
export async function withFlock<T>(world: World, guest: Guest, work: () => T, seconds = 10): Promise<T> {
  const owner = {}
  if (!(await guest.flock.take(owner, seconds, world.scheduler)))
    throw new Error(`can't lock file '${flockFile(guest)}' - got timeout`)
  try {
    return work()
  } finally {
    guest.flock.release(owner)
  }
}

/**
 * Finds a drive's volume that is missing on the guest's node. Volumes with `missing` in their name are always missing.
 */
export function findMissingVolume(world: World, guest: Guest): string | undefined {
  return drivesOf(guest.config).find((drive) => !exists(world, guest, drive))?.volid
}

/** Throws if a disk is missing. Backups, snapshots and migrations read the size of each disk, but not of CD drives. */
export function requireDisksExist(world: World, guest: Guest): void {
  const gone = drivesOf(guest.config).find((drive) => !drive.cdrom && !exists(world, guest, drive))
  if (gone) throw new Error(`volume '${gone.volid}' does not exist`)
}

function exists(world: World, guest: Guest, drive: Drive): boolean {
  if (drive.volid === 'none' || drive.key.startsWith('unused')) return true
  if (drive.volid.includes('missing')) return false
  const storage = drive.storage === undefined ? undefined : world.storages.get(drive.storage)
  if (!storage) return drive.storage === undefined
  // Each start creates it if it is missing (qemu-server: Cloudinit.pm, commit_cloudinit_disk).
  if (isCloudInitVolume(drive.volid)) return true
  if (drive.cdrom && drive.volid.includes('iso/'))
    return storage.volumes.some((volume) => `${storage.id}:${volume.name}` === drive.volid)
  return storage.shared || world.hasDisks(guest.node, guest)
}

/** The disk with this volume in any guest's configuration, if that node can reach it. */
export const findDiskByVolume = (world: World, node: string, volid: string): Drive | undefined =>
  [...world.guests.values()]
    .flatMap((guest) => allocatedDrives(guest).map((drive) => ({ guest, drive })))
    .find(
      ({ guest, drive }) =>
        drive.volid === volid &&
        !/:iso\/|missing/.test(volid) &&
        (world.storages.get(drive.storage ?? '')?.shared || world.hasDisks(node, guest)),
    )?.drive

export function volumePath(storage: Storage, volid: string): string {
  const name = volid.slice(volid.indexOf(':') + 1)
  if (isFileBased(storage)) return `${pathOf(storage)}/images/${name}`
  return storage.type === 'zfspool' || storage.type === 'zfs'
    ? `/dev/zvol/${String(storage.config.pool ?? 'rpool')}/${name}`
    : `/dev/${String(storage.config.vgname ?? 'pve')}/${name}`
}

/** Picks an unused name for a new volume. */
export function nextVolumeName(
  storage: Storage,
  guest: Pick<Guest, 'vmid' | 'config' | 'type'>,
  format?: string,
): string {
  const used = [...Object.values(guest.config), ...storage.volumes.map(({ name }) => name)].join(' ')
  for (let index = 0; ; index += 1) {
    const base = `vm-${guest.vmid}-disk-${index}`
    if (used.includes(`-${guest.vmid}-disk-${index}`)) continue
    if (storage.type === 'zfspool' && guest.type === 'lxc') return `${storage.id}:${base.replace('vm-', 'subvol-')}`
    if (!isFileBased(storage)) return `${storage.id}:${base}`
    return `${storage.id}:${guest.vmid}/${base}.${format ?? 'raw'}`
  }
}

/** Derives a volume's format from its file extension. */
export const formatOfFile = (volume: string): string | undefined => /\.(raw|qcow2|vmdk)$/.exec(volume)?.[1]

/** Whether a storage has no space left for even a small file. */
export const isStorageFull = (storage: Storage, node: string): boolean => {
  const used = storage.used.get(storage.shared ? '' : node) ?? storage.used.get('') ?? 0
  return totalBytesOn(storage, node) - used < 1024 ** 2
}

/** The output of qemu-img when it creates an image. */
export function qemuImgCreateOutput(path: string, format: string, bytes: number, backing?: string): string {
  const details =
    format === 'qcow2'
      ? `cluster_size=${backing === undefined ? 65536 : 131072} extended_l2=${backing === undefined ? 'off' : 'on'} preallocation=metadata compression_type=zlib size=${bytes}${backing === undefined ? '' : ` backing_file=../${backing} backing_fmt=qcow2`} lazy_refcounts=off refcount_bits=16`
      : `size=${bytes} preallocation=off`
  return `Formatting '${path}', fmt=${format} ${details}`
}
