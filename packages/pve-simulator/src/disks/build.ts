import type { DiskDescription, NodeDescription, ZfsDescription } from '../world/description.ts'
import {
  devicesOf,
  efiUuid,
  erase,
  makeFileSystem,
  mib,
  partitionForZfs,
  type BlockDevice,
  type Disk,
  type Hardware,
  type Pool,
} from './model.ts'

export const makeDisk = (given: DiskDescription): Disk => ({
  given,
  ...(given.group ? { used: 'LVM', group: given.group } : { used: given.used }),
  partitions: (given.partitions ?? []).map((used, index, all) => ({
    number: index + 1,
    size: Math.floor(given.size / all.length) - mib,
    used,
  })),
})

/** Partitions a disk as PVE's installer does, and returns the UUID of its EFI partition. */
function install(disk: Disk, content: BlockDevice): string {
  const { size, serial } = disk.given
  const uuid = efiUuid(`${serial}`)
  const efiBytes = size > 102_400 * mib ? 1024 * mib : 512 * mib
  erase(disk)
  disk.partitions = [
    { number: 1, size: 1007 * 1024, used: 'BIOS boot' },
    { number: 2, size: efiBytes, used: 'EFI', uuid },
    { number: 3, size: size - efiBytes - 2 * mib, ...content },
  ]
  return uuid
}

export const installedFstab = (root: Hardware['root']): string =>
  `${root === 'lvm' ? '/dev/pve/root / ext4 errors=remount-ro 0 1\n/dev/pve/swap none swap sw 0 0\n' : ''}proc /proc proc defaults 0 0\n`

function makePool(hardware: Hardware, { children, ...pool }: ZfsDescription, node: NodeDescription, now: number): Pool {
  const named = hardware.disks.filter(({ given }) => given.pool === pool.name)
  const unclaimed = hardware.disks.filter(({ given, used }) => used === 'ZFS' && given.pool === undefined)
  const names = (named.length > 0 ? named : unclaimed).map((disk) => {
    if (pool.name !== 'rpool' || disk.given.boots === false) return partitionForZfs(disk)
    hardware.loaders.set(install(disk, { used: 'ZFS' }), node.bootMode === 'legacy-bios' ? 'grub' : 'uefi')
    return devicesOf(disk).at(-1)?.link ?? ''
  })
  const until = now - (pool.scrubAge ?? 9 * 86_400) * 1000
  return {
    ...pool,
    health: pool.health ?? 'ONLINE',
    members: [...(children ?? names.map((name) => ({ name, state: 'ONLINE' })))],
    state: pool.imported === false ? 'foreign' : 'imported',
    scan: pool.scrubAge === null ? null : { kind: 'scrub', from: until - 7_869_000, until },
  }
}

/** PVE lies on the pool `rpool`, or else on the first disk that LVM uses without a group of its own. */
export function makeHardware(node: NodeDescription, now: number): Hardware {
  const root = node.zfs?.some(({ name }) => name === 'rpool') ? 'zfs' : 'lvm'
  const disks = (node.disks ?? []).map(makeDisk)
  const hardware: Hardware = {
    disks,
    root,
    pools: [],
    mounts: [],
    units: [],
    fstab: installedFstab(root),
    loaders: new Map(),
  }
  const bootDisk = disks.find(({ used, group }) => (used === 'LVM' || used === 'BIOS boot') && group === undefined)
  if (root === 'lvm' && bootDisk)
    hardware.mounts.push({ path: '/boot/efi', type: 'vfat', uuid: install(bootDisk, { used: 'LVM', group: 'pve' }) })
  hardware.pools = (node.zfs ?? []).map((pool) => makePool(hardware, pool, node, now))
  for (const disk of disks) {
    if (disk.given.mount === undefined) continue
    const mount = makeFileSystem(disk, disk.given.mount, disk.given.used ?? 'ext4')
    if (disk.given.mounted === false) continue
    hardware.mounts.push(mount)
    if (mount.path.startsWith('/mnt/pve/')) hardware.units.push(mount)
    else hardware.fstab += `UUID=${mount.uuid} ${mount.path} ${mount.type} defaults,nofail 0 2\n`
  }
  return hardware
}
