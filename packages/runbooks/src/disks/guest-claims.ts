import { parseProperty } from '@steward/pve-format'
import { carrierOfPath, disksOf, findDevice, type DiskLayout, type PhysicalDisk } from '@steward/verdicts/disks'
import type { ConfigLine, DiskGuest, PveReader } from '../pve-reader.ts'
import { nullIfUnreadable } from '../reader/errors.ts'

/** A guest that has a disk, or may have it. `name` is null if the user may not see the guest. */
export type GuestClaim = { disk: string; name: string | null; through: string; isCertain: boolean }

type Match = (disk: PhysicalDisk) => 'yes' | 'maybe' | 'no'

const linksOf = ({ links }: DiskLayout, disk: PhysicalDisk, kind: string): string[] =>
  Object.entries(links).flatMap(([link, device]) =>
    device.disk === disk.id && link.startsWith(`/dev/disk/${kind}/`) ? link : [],
  )

const matchPath =
  (layout: DiskLayout, path: string): Match =>
  (disk) => {
    const carrier = carrierOfPath(layout, path)
    if (!carrier.isUnknown) return disksOf(carrier).includes(disk.id) ? 'yes' : 'no'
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
  const { first, options } = parseProperty(line)
  const mappings = options['mapping'] ? await pve.get('/cluster/mapping/pci').catch(nullIfUnreadable) : null
  const mapped = mappings
    ?.find(({ id }) => id === options['mapping'])
    ?.map?.map((entry) => parseProperty(entry).options)
  const hosts =
    mapped?.flatMap((entry) => (entry['node'] === node ? (entry['path'] ?? []) : [])).join(';') ??
    first ??
    options['host']
  const devices = await pve.get('/nodes/{node}/hardware/pci', { node }).catch(nullIfUnreadable)
  if (hosts === undefined || devices === null) return () => 'maybe'
  const addresses = hosts
    .split(';')
    .filter(Boolean)
    .map((address) => address.toLowerCase().replace(/^(?=\w\w:)/, '0000:'))
  const passed = devices.filter(({ id }) => addresses.some((address) => id.startsWith(address)))
  return (disk) => {
    const paths = linksOf(layout, disk, 'by-path')
    if (paths.length > 0)
      return passed.some(({ id }) => paths.some((path) => path.includes(`pci-${id}`))) ? 'yes' : 'no'
    const controllerClass = disk.type === 'nvme' ? /^0x0108/ : disk.type === 'usb' ? /^0x0c03/ : /^0x01(?!08)/
    return passed.some((device) => controllerClass.test(device.class)) ? 'maybe' : 'no'
  }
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
