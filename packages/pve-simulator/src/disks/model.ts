import { hash, seededHex, seededUuid } from '../sim/random.ts'
import type { DiskDescription, ZfsDescription } from '../world/description.ts'

/** A disk or a partition. */
export interface BlockDevice {
  /** PVE's word for its content, such as `LVM`, `ZFS`, `EFI` or `ext4`. */
  used?: string | undefined
  /** Its volume group. */
  group?: string | undefined
  /** The UUID of its file system. */
  uuid?: string | undefined
}

export type Partition = BlockDevice & { number: number; size: number }
export type Disk = BlockDevice & { given: DiskDescription; partitions: Partition[] }

export type Member = NonNullable<ZfsDescription['children']>[number] & { replacement?: string }

export type Pool = Omit<ZfsDescription, 'children' | 'health'> & {
  health: string
  members: Member[]
  /** `foreign`: last used by another installation, so that an import needs `-f`. */
  state: 'imported' | 'exported' | 'foreign'
  /** Times are in milliseconds. */
  scan: { kind: 'scrub' | 'resilver'; from: number; until: number } | null
}

export type Mount = { path: string; uuid: string; type: string }

export interface Hardware {
  disks: Disk[]
  pools: Pool[]
  readonly root: 'lvm' | 'zfs'
  /** The mounted file systems, besides the root and ZFS datasets. */
  mounts: Mount[]
  /** The mount units below /mnt/pve. */
  units: Mount[]
  fstab: string
  /** The loader on each EFI partition that proxmox-boot-tool knows, by UUID. */
  readonly loaders: Map<string, 'uefi' | 'grub'>
}

export const mib = 1024 ** 2

export function byIdOf({ given: { serial = 'unknown', model, type } }: Disk): string | undefined {
  const name = [model?.replaceAll(' ', '_'), serial].filter(Boolean).join('_')
  return serial === 'unknown' ? undefined : `/dev/disk/by-id/${type === 'nvme' ? 'nvme' : 'ata'}-${name}`
}

/** `path` is the kernel's name, and `link` the stable one if there is any. */
export type Located = { disk: Disk; device: BlockDevice; size: number; path: string; link: string }

/** The disk itself, and then its partitions. */
export function devicesOf(disk: Disk): Located[] {
  const { devpath, size } = disk.given
  const byId = byIdOf(disk)
  return [
    { disk, device: disk, size, path: devpath, link: byId ?? devpath },
    ...disk.partitions.map((device) => {
      const path = `${devpath}${/\d$/.test(devpath) ? 'p' : ''}${device.number}`
      return { disk, device, size: device.size, path, link: byId ? `${byId}-part${device.number}` : path }
    }),
  ]
}

export const allDevices = ({ disks }: Hardware): Located[] => disks.flatMap(devicesOf)

/** By path, link or `UUID=`. */
export const findDevice = (hardware: Hardware, name: string): Located | undefined =>
  allDevices(hardware).find(({ path, link, device: { uuid } }) =>
    [path, link, ...(uuid ? [`UUID=${uuid}`, `/dev/disk/by-uuid/${uuid}`] : [])].includes(name),
  )

export const importedPools = ({ pools }: Hardware): Pool[] => pools.filter(({ state }) => state === 'imported')

export const efiUuid = (seed: string): string => seededHex(hash(seed), 8).toUpperCase().replace(/^..../, '$&-')

export function erase(disk: Disk): void {
  Object.assign(disk, { used: undefined, group: undefined, uuid: undefined, partitions: [] })
}

/** Partitions a whole disk as ZFS does, and returns its name in the pool. */
export function partitionForZfs(disk: Disk): string {
  erase(disk)
  disk.partitions = [
    { number: 1, size: disk.given.size - 10 * mib, used: 'ZFS' },
    { number: 9, size: 8 * mib, used: 'ZFS reserved' },
  ]
  return devicesOf(disk)[1]?.link ?? ''
}

export function makeFileSystem(disk: Disk, path: string, type: string): Mount {
  const uuid = seededUuid(hash(`${disk.given.serial} ${path}`))
  erase(disk)
  disk.partitions = [{ number: 1, size: disk.given.size - 2 * mib, used: type, uuid }]
  return { path, uuid, type }
}
