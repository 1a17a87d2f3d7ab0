import { gigabytes, table, toText } from '../terminal/program.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { printDatasets } from './datasets.ts'
import { allDevices, findDevice, importedPools } from './model.ts'
import { printPoolStatus } from './pool-status.ts'
import { mountPointOfPool } from './storages.ts'

export function printMounts({ hardware }: Node): string {
  const rows = [
    ...hardware.mounts.map(({ path, uuid, type }) => [path, findDevice(hardware, `UUID=${uuid}`)?.path, type]),
    ...importedPools(hardware).map((pool) => [mountPointOfPool(pool), pool.name, 'zfs']),
  ]
  return table([
    ['TARGET', 'SOURCE', 'FSTYPE', 'OPTIONS'],
    ['/', ...(hardware.root === 'lvm' ? ['/dev/mapper/pve-root', 'ext4'] : ['rpool/ROOT/pve-1', 'zfs']), 'rw,relatime'],
    ...rows.map(([path, ...rest]) => [`|-${path}`, ...rest, 'rw,relatime']),
    ['`-/etc/pve', '/dev/fuse', 'fuse', 'rw,nosuid,nodev,relatime'],
  ])
}

const signatures: Readonly<Record<string, string>> = {
  LVM: 'LVM2_member',
  ZFS: 'zfs_member',
  EFI: 'vfat',
  'BIOS boot': '',
  'ZFS reserved': '',
}

export const printBlockDevices = ({ hardware }: Node): string =>
  table([
    ['NAME', 'SIZE', 'TYPE', 'MOUNTPOINTS', 'FSTYPE', 'MODEL'],
    ...allDevices(hardware).map(({ disk, device, path, size }) => [
      path.replace('/dev/', device === disk ? '' : device === disk.partitions.at(-1) ? '`-' : '|-'),
      gigabytes(size),
      device === disk ? 'disk' : 'part',
      hardware.mounts.find(({ uuid }) => uuid === device.uuid)?.path ?? '',
      signatures[device.used ?? ''] ?? device.used ?? '',
      (device === disk && disk.given.model) || '',
    ]),
  ])

const linkLine = (name: string, path: string): string =>
  `lrwxrwxrwx 1 root root 10 Jan  1 00:00 ${name.replace(/.*\//, '')} -> ${path.replace('/dev', '../..')}`

const printLinks = ({ hardware }: Node): string =>
  toText([
    '/dev/disk/by-id/:\ntotal 0',
    ...allDevices(hardware).flatMap(({ link, path }) => (link === path ? [] : linkLine(link, path))),
    '\n/dev/disk/by-label/:\ntotal 0',
    ...hardware.pools.flatMap(({ name, members }) =>
      members
        .flatMap((member) => findDevice(hardware, member.name) ?? [])
        .slice(0, 1)
        .map(({ path }) => linkLine(name, path)),
    ),
    '\n/dev/disk/by-path/:\ntotal 0',
    ...hardware.disks.flatMap(({ given: { controller, devpath } }, port) =>
      controller ? linkLine(`pci-${controller}-ata-${port + 1}`, devpath) : [],
    ),
    '\n/dev/disk/by-uuid/:\ntotal 0',
    ...allDevices(hardware).flatMap(({ device, path }) => (device.uuid ? linkLine(device.uuid, path) : [])),
  ])

export function printBootStatus({ hardware, description, kernel }: Node): string {
  if (hardware.loaders.size === 0) return 'E: /etc/kernel/proxmox-boot-uuids does not exist.\n'
  return toText([
    `System currently booted with ${description.bootMode === 'legacy-bios' ? 'legacy bios' : 'uefi'}`,
    ...[...hardware.loaders].map(([uuid, loader]) =>
      findDevice(hardware, `UUID=${uuid}`)
        ? `${uuid} is configured with: ${loader} (versions: ${kernel})`
        : `WARN: /dev/disk/by-uuid/${uuid} does not exist - clean '/etc/kernel/proxmox-boot-uuids'! - skipping`,
    ),
  ])
}

export const printPools = (world: World, { hardware }: Node): string =>
  importedPools(hardware)
    .map((pool) => printPoolStatus(pool, world.now()))
    .join('\n') || 'no pools available\n'

const printPhysicalVolumes = ({ hardware, space }: Node): string =>
  table([
    ['  PV', 'VG', 'Fmt', 'Attr', 'PSize', 'PFree'],
    ...allDevices(hardware).flatMap(({ device: { group }, path, size }) =>
      group
        ? [[`  ${path}`, group, 'lvm2', 'a--', gigabytes(size), gigabytes(space.groupFree.get(group) ?? size)]]
        : [],
    ),
  ])

/** What a node's report says about its disks, by command. */
export const diskReportSections = (world: World, node: Node): Record<string, string> => ({
  'cat /etc/fstab': node.hardware.fstab,
  'findmnt --ascii': printMounts(node),
  'proxmox-boot-tool status': printBootStatus(node),
  'lsblk --ascii -M -o +HOTPLUG,ROTA,PHY-SEC,FSTYPE,MODEL,TRAN,WWN': printBlockDevices(node),
  'ls -l /dev/disk/by-*/': printLinks(node),
  pvs: printPhysicalVolumes(node),
  'zpool status': printPools(world, node),
  'zfs list': printDatasets({ world, node }),
})
