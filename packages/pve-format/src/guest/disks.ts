import { parseProperty } from '../property.ts'
import { parseSize } from '../size.ts'
import { isCloudInitVolume, parseVolume } from '../volume.ts'
import { sortedNumberedKeys, type ConfigValues } from './config.ts'

export type DiskRole = 'disk' | 'cdrom' | 'cloudinit' | 'efi' | 'tpm' | 'unused' | 'root' | 'mount'

/** One line of a guest's configuration with a volume. */
export type Disk = {
  /** scsi0, rootfs, mp1 … */
  key: string
  bus: string
  role: DiskRole
  /** `STORAGE:NAME`, a path on the node, or `none`. */
  volume: string
  /** null for a path, and for an empty drive. */
  storage: string | null
  /** Bytes. */
  size: number | null
  options: Readonly<Record<string, string>>
}

const diskKey = /^(?:(scsi|virtio|ide|sata|efidisk|tpmstate|unused|mp)\d+|(rootfs))$/
export const isDiskKey = (key: string): boolean => diskKey.test(key)

const roles: Readonly<Record<string, DiskRole>> = {
  efidisk: 'efi',
  tpmstate: 'tpm',
  unused: 'unused',
  rootfs: 'root',
  mp: 'mount',
}

export function parseDisk(key: string, text: string): Disk {
  const { first, options } = parseProperty(text)
  const volume = first ?? options['file'] ?? options['volume'] ?? ''
  const bus = key.replace(/\d+$/, '')
  const drive = isCloudInitVolume(volume) ? 'cloudinit' : options['media'] === 'cdrom' ? 'cdrom' : 'disk'
  return {
    key,
    bus,
    role: roles[bus] ?? drive,
    volume,
    storage: parseVolume(volume)?.storage ?? null,
    size: parseSize(options['size']),
    options,
  }
}

/** Parses all of a guest's disks, including CD and cloud-init drives, sorted by number. */
export const parseDisks = (values: ConfigValues): Disk[] =>
  sortedNumberedKeys(values, diskKey).map((key) => parseDisk(key, values[key] ?? ''))

/** Whether the disk holds the guest's data. */
export const isDataDisk = ({ role, volume }: Pick<Disk, 'role' | 'volume'>): boolean =>
  (role === 'disk' || role === 'root' || role === 'mount') && volume !== 'none'

/**
 * Whether this is a VM's physical disk or a container's bind mount. No storage manages those, so they cannot be resized
 * or moved.
 */
export const isHostPath = ({ volume }: Pick<Disk, 'volume'>): boolean => volume.startsWith('/')
