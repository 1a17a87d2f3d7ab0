import type { PciRow } from '@steward/pve-format'
import type { PhysicalDisk } from './devices.ts'
import type { DiskLayout } from './layout.ts'

/** A disk's links in one directory of /dev/disk, such as `by-path`. */
export const linksOf = ({ links }: DiskLayout, disk: PhysicalDisk, kind: string): string[] =>
  Object.entries(links).flatMap(([link, device]) =>
    device.disk === disk.id && link.startsWith(`/dev/disk/${kind}/`) ? link : [],
  )

/** Whether a disk is attached to one of these PCI devices. Without its links, only their classes tell. */
export function isOnController(
  layout: DiskLayout,
  disk: PhysicalDisk,
  devices: readonly Pick<PciRow, 'id' | 'class'>[],
): 'yes' | 'maybe' | 'no' {
  const paths = linksOf(layout, disk, 'by-path')
  if (paths.length > 0) return devices.some(({ id }) => paths.some((path) => path.includes(`pci-${id}`))) ? 'yes' : 'no'
  const controllerClass = disk.type === 'nvme' ? /^0x0108/ : disk.type === 'usb' ? /^0x0c03/ : /^0x01(?!08)/
  return devices.some((device) => controllerClass.test(device.class)) ? 'maybe' : 'no'
}
