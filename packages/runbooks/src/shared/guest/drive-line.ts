import type { GuestKind } from '@steward/contracts'
import { isDataDisk, isPveTrue, ownerOfVolume, parseDisk, parseProperty, type Disk } from '@steward/pve-format'

/** Options of a disk that can change without another volume, with the values that PVE accepts. */
const options: Readonly<Record<string, RegExp>> = {
  discard: /^(on|ignore)$/,
  ssd: /^[01]$/,
  iothread: /^[01]$/,
  cache: /^(none|writethrough|writeback|directsync)$/,
  backup: /^[01]$/,
  replicate: /^[01]$/,
}

export const isDriveOption = (option: string, value: string | null): boolean =>
  option in options && (value === null || (options[option]?.test(value) ?? false))

/** One option of a drive's line; null if it is not set. */
export const driveOptionOf = (line: string, option: string): string | null =>
  parseProperty(line).options[option] ?? null

export const isCdrom = (line: string): boolean => driveOptionOf(line, 'media') === 'cdrom'
export const isCloudInitDrive = (line: string): boolean => parseDisk('ide0', line).role === 'cloudinit'
/** Whether the line is a VM's disk with its own data. A container's volumes do not count. */
export const isVmDataDrive = (key: string, line: string): boolean =>
  /^(scsi|virtio|sata|ide)\d+$/.test(key) && isDataDisk(parseDisk(key, line))

/**
 * PVE lists a detached volume as unused only if it is the guest's own, and never a container's root disk (qemu-server:
 * src/PVE/QemuServer.pm, vmconfig_register_unused_drive; pve-container: src/PVE/LXC/Config.pm).
 */
export const becomesUnused = (vmid: number, key: string, volid: string): boolean =>
  key !== 'rootfs' && ownerOfVolume(volid) === vmid

/**
 * Whether backups leave out a disk. vzdump leaves out disks with `backup=0`, and mount points of containers without
 * `backup=1` (pve-container: src/PVE/VZDump/LXC.pm).
 */
export const isExcludedFromBackup =
  (kind: GuestKind) =>
  ({ role, volume, options }: Disk): boolean => {
    if (role === 'unused') return true
    if (role === 'mount') return !volume.startsWith('/') && !isPveTrue(options['backup'])
    return kind === 'qemu' && role === 'disk' && (!isPveTrue(options['backup'] ?? '1') || volume.startsWith('/'))
  }

/** A disk's key, followed by its mount path if it has one. */
export const diskName = ({ key, options }: Disk): string =>
  options['mp'] === undefined ? key : `${key} (${options['mp']})`
