import {
  carrierOfPath,
  contentsOf,
  disksOf,
  findDevice,
  isOnController,
  linksOf,
  type DiskLayout,
  type PhysicalDisk,
} from '@steward/verdicts/disks'
import type { ConfigLine, DiskGuest, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'
import { devicesAt, readPciAddresses } from '../shared/node/pci-devices.ts'

/** A guest that has a disk, or may have it. `name` is null if the user may not see the guest. */
export type GuestClaim = { disk: string; name: string | null; through: string; isCertain: boolean }

type Match = (disk: PhysicalDisk) => 'yes' | 'maybe' | 'no'

/** PVE does not show the disks below a software RAID or an encrypted volume. */
const stackedDevice = /^\/dev\/(?:disk\/by-id\/)?(?:md|dm-|mapper\/)/
export const mayCarryStackedDevice = (disk: PhysicalDisk): boolean =>
  contentsOf(disk).some(({ used }) => used === 'linux_raid_member' || used === 'crypto_LUKS')

const matchPath =
  (layout: DiskLayout, path: string): Match =>
  (disk) => {
    const carrier = carrierOfPath(layout, path)
    if (!carrier.isUnknown) return disksOf(carrier).includes(disk.id) ? 'yes' : 'no'
    if (stackedDevice.test(path) && mayCarryStackedDevice(disk)) return 'maybe'
    const kind = /^\/dev\/disk\/([^/]+)\//.exec(path)?.[1]
    if (kind === undefined) return 'no'
    // UUIDs and labels belong to content.
    if (/uuid|label/.test(kind)) return disk.used === null ? 'no' : 'maybe'
    // These links contain the serial number or the WWN, and would have been recognised.
    if (/\/by-id\/(?:ata|nvme|wwn|virtio)-/.test(path)) return 'no'
    return linksOf(layout, disk, kind).length > 0 ? 'no' : 'maybe'
  }

/** While its VM is off, the disks of a controller that is passed through appear on the node. */
async function matchControllers(pve: PveReader, node: string, layout: DiskLayout, line: string): Promise<Match> {
  const addresses = await readPciAddresses(line, node, pve)
  const devices = await pve.get('/nodes/{node}/hardware/pci', { node }).catch(nullIfUnreadable)
  if (addresses === null || devices === null) return () => 'maybe'
  return (disk) => isOnController(layout, disk, devicesAt(addresses, devices))
}

const matchUsb =
  (layout: DiskLayout): Match =>
  (disk) =>
    disk.type === 'usb' || disk.byId === null || linksOf(layout, disk, 'by-path').some((path) => path.includes('-usb'))
      ? 'maybe'
      : 'no'

const devicePathsIn = ({ line }: ConfigLine): string[] => line.match(/\/dev\/[^\s,'"]+/g) ?? []

/** PVE's own checks know nothing of guests (pve-storage: src/PVE/Diskmanage.pm). Pending settings count too. */
export async function readGuestClaims(
  pve: PveReader,
  node: string,
  layout: DiskLayout,
  guests: readonly DiskGuest[],
): Promise<GuestClaim[]> {
  const claims: GuestClaim[] = []
  function add(guest: DiskGuest | undefined, through: string, match: Match) {
    const name = guest && !guest.isHidden ? guest.name : null
    for (const disk of layout.disks)
      if (match(disk) !== 'no') claims.push({ disk: disk.id, name, through, isCertain: match(disk) === 'yes' })
  }
  for (const line of await pve.space.configLines()) {
    const guest = guests.find(({ vmid }) => vmid === line.vmid)
    for (const path of devicePathsIn(line))
      // A guest of another node can only mean this disk if it names it by its ID.
      if (guest || (path.includes('/by-id/') && findDevice(layout.disks, path, layout.links)))
        add(guest, line.key, matchPath(layout, path))
  }
  for (const guest of guests.filter(({ isRunning }) => !isRunning))
    for (const [key, line] of Object.entries(guest.config ?? {})) {
      if (/^hostpci\d/.test(key)) add(guest, key, await matchControllers(pve, node, layout, line))
      if (/^usb\d/.test(key) && !line.includes('spice')) add(guest, key, matchUsb(layout))
    }
  return claims.toSorted((a, b) => Number(b.isCertain) - Number(a.isCertain))
}
