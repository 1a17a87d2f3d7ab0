import type { GuestKind } from '@steward/contracts'
import {
  isPveFalse,
  isPveTrue,
  parseDisks,
  type Disk as ConfigDisk,
  type DiskRole as ConfigDiskRole,
} from '@steward/pve-format'

export type DiskRole = ConfigDiskRole | 'emptyCdrom' | 'hostCdrom'

/** Disk options that are worth pointing out. Their strings are `guest:disk-<option>`. */
export type DiskOption =
  | 'discard'
  | 'ssd'
  | 'iothread'
  | 'noBackup'
  | 'noReplica'
  | 'readOnly'
  | 'limited'
  | 'unsafeCache'
  | 'writeBack'
  | 'shared'
  | 'passedThrough'

export type Disk = {
  slot: string
  role: DiskRole
  storage: string | null
  volume: string
  size: number | null
  /** The disk's mount point in a container. */
  path: string | null
  options: readonly DiskOption[]
  raw: string
}

const qemuDisk = /^(?:ide|sata|scsi|virtio|efidisk|tpmstate|unused)\d+$/
const lxcDisk = /^(?:rootfs|mp\d+|unused\d+)$/

export const isDiskKey = (key: string, kind: GuestKind): boolean => (kind === 'qemu' ? qemuDisk : lxcDisk).test(key)

export function readDisks(config: Readonly<Record<string, string>>, kind: GuestKind): Disk[] {
  const disks = parseDisks(config)
    .filter(({ key }) => isDiskKey(key, kind))
    .map((disk) => describeDisk(disk, config[disk.key] ?? '', kind))
  const rank = (disk: Disk) => (disk.role === 'root' ? 0 : disk.role === 'unused' ? 2 : 1)
  return disks.toSorted((a, b) => rank(a) - rank(b))
}

function roleOf({ role, volume }: ConfigDisk): DiskRole {
  if (role !== 'cdrom') return role
  return volume === 'none' ? 'emptyCdrom' : volume === 'cdrom' ? 'hostCdrom' : role
}

const describeDisk = (disk: ConfigDisk, raw: string, kind: GuestKind): Disk => ({
  slot: disk.key,
  role: roleOf(disk),
  storage: disk.storage,
  volume: disk.volume,
  size: disk.size,
  path: kind === 'lxc' ? (disk.role === 'root' ? '/' : (disk.options['mp'] ?? null)) : null,
  options: [...notableOptions(disk.options), ...(disk.volume.startsWith('/') ? (['passedThrough'] as const) : [])],
  raw: `${disk.key}: ${raw}`,
})

function notableOptions(options: Readonly<Record<string, string>>): DiskOption[] {
  const found: DiskOption[] = []
  if (options['discard'] === 'on') found.push('discard')
  if (isPveTrue(options['ssd'])) found.push('ssd')
  if (isPveTrue(options['iothread'])) found.push('iothread')
  if (options['cache'] === 'unsafe') found.push('unsafeCache')
  if (options['cache'] === 'writeback') found.push('writeBack')
  if (isPveTrue(options['ro'])) found.push('readOnly')
  if (isPveTrue(options['shared'])) found.push('shared')
  if (isPveFalse(options['backup'])) found.push('noBackup')
  if (isPveFalse(options['replicate'])) found.push('noReplica')
  if (Object.keys(options).some((key) => /^(?:mbps|iops)/.test(key))) found.push('limited')
  return found
}
