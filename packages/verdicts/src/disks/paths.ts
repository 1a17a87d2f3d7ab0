import type { Mount, MountUnit } from '@steward/pve-format'
import { disksOf, elsewhere, unknownCarrier, withoutRedundancy, type Carrier } from './carrier.ts'
import {
  contentsOf,
  findDevice,
  isBootPartition,
  isSameDevice,
  type Device,
  type DeviceLinks,
  type PhysicalDisk,
} from './devices.ts'
import type { DiskReport } from './report.ts'

type Named = readonly { name: string; carrier: Carrier }[]
type Volumes = { disks: readonly PhysicalDisk[]; pools: Named; groups: Named; links: DeviceLinks }
export type MountPoint = { path: string; carrier: Carrier }

/** Of a pool or volume group. A dataset's name begins with its pool's. */
export const carrierNamed = (list: Named, path: string): Carrier =>
  list.find(({ name }) => name === path.split('/')[0])?.carrier ?? unknownCarrier

function carrierOfLogicalDevice({ pools, groups }: Volumes, path: string): Carrier {
  if (path.startsWith('/dev/zvol/')) return carrierNamed(pools, path.slice('/dev/zvol/'.length))
  // The device mapper doubles the hyphens in a group's name.
  const mapped = /^\/dev\/mapper\/((?:[^-]|--)+)-[^-]/.exec(path)?.[1]?.replaceAll('--', '-')
  return carrierNamed(groups, mapped ?? /^\/dev\/([^/]+)\//.exec(path)?.[1] ?? '')
}

/** Where a directory or device of the node lies. Symbolic links are not visible through PVE's API. */
export function carrierOfPath(layout: Volumes & { mounts: readonly MountPoint[] }, path: string): Carrier {
  if (path.startsWith('/dev/')) {
    const device = findDevice(layout.disks, path, layout.links)
    return device ? withoutRedundancy([device]) : carrierOfLogicalDevice(layout, path)
  }
  const above = layout.mounts.filter((mount) => `${path}/`.startsWith(mount.path.replace(/\/?$/, '/')))
  return above.toSorted((a, b) => a.path.length - b.path.length).at(-1)?.carrier ?? unknownCarrier
}

function carrierOfMount(volumes: Volumes, { source, type, device }: Mount & { device: Device | null }): Carrier {
  if (/^(?:nfs4?|cifs|smb3|ceph|tmpfs|fuse\.(?:glusterfs|sshfs|ceph-fuse))$/.test(type)) return elsewhere
  if (type === 'zfs') return carrierNamed(volumes.pools, source)
  // Btrfs can span several disks, of which its mount names one.
  const maySpan = type === 'btrfs' && volumes.disks.flatMap(contentsOf).filter(({ used }) => used === type).length > 1
  if (maySpan) return unknownCarrier
  return device ? withoutRedundancy([device]) : carrierOfLogicalDevice(volumes, source)
}

/** What PVE's installer creates, if it is the only such thing on a disk that can boot. */
export function installedRoot({ disks, pools, groups }: Volumes): Carrier {
  const bootable = new Set(disks.filter(({ partitions }) => partitions.some(isBootPartition)).map(({ id }) => id))
  const [root, second] = [carrierNamed(groups, 'pve'), carrierNamed(pools, 'rpool')].filter((carrier) =>
    disksOf(carrier).some((disk) => bootable.has(disk)),
  )
  return root && !second ? root : unknownCarrier
}

/** Later entries win over earlier ones with the same path. */
export function mountPointsOf(volumes: Volumes, report: DiskReport | null, units: readonly MountUnit[]): MountPoint[] {
  const reported = report?.mounts ?? []
  const unexplained = volumes.disks
    .flatMap(contentsOf)
    .filter(
      (part) => part.isMounted && part.used !== 'EFI' && !reported.some(({ device }) => isSameDevice(device, part)),
    )
  const newUnits = units.filter(({ path }) => !reported.some((mount) => mount.path === path))
  // The report does not have the UUID of a file system that was made after it.
  const [only] = newUnits.length === 1 && unexplained.length === 1 ? unexplained : []
  const ofUnit = ({ device, type }: MountUnit) =>
    withoutRedundancy([findDevice(volumes.disks, device, volumes.links) ?? (only && only.used === type ? only : null)])
  const isUsualLayout = reported.length === 0 && unexplained.length <= units.length
  return [
    ...(isUsualLayout ? [{ path: '/var/lib/vz', carrier: installedRoot(volumes) }] : []),
    ...(report?.expectedMounts ?? []).map((path) => ({ path, carrier: unknownCarrier })),
    ...volumes.pools
      .filter(({ name }) => !reported.some(({ source }) => source.split('/')[0] === name))
      .map(({ name, carrier }) => ({ path: `/${name}`, carrier })),
    ...newUnits.map((unit) => ({ path: unit.path, carrier: ofUnit(unit) })),
    ...reported.map((mount) => ({ path: mount.path, carrier: carrierOfMount(volumes, mount) })),
  ]
}
