import type * as z from 'zod'
import type { PciDevice, UsbDevice } from '../api/schemas/node.ts'
import { parseProperty } from '../property.ts'

/**
 * A USB device as PVE lists it (pve-manager: PVE/API2/Hardware; pve-guest-common: src/PVE/Mapping). All names are
 * untrusted.
 */
export type UsbRow = z.output<typeof UsbDevice>
export type PciRow = z.output<typeof PciDevice>
export type MappingRow = { id: string; map?: readonly string[] | undefined }

/** A device of a node that can be passed through to a VM. */
export type PassthroughDevice = {
  /** `usb:1a86:55d4`, `usb:1-2.3` (a port), `pci:0000:01:00.0`, or a mapping by its name: `usb-mapping:stick`. */
  id: string
  kind: 'usb' | 'pci'
  name: string
  /** The nodes that have this mapping; null for a raw device, which only root@pam may pass through. */
  nodes: readonly string[] | null
  iommuGroup: number | null
  /** PCI class, such as 0x030000. */
  type: string | null
  /** For a USB device that is named by its port: the ID that it shares with another. */
  sharedId?: string
}

type Lists = {
  usb?: readonly UsbRow[] | null | undefined
  pci?: readonly PciRow[] | null | undefined
  usbMappings?: readonly MappingRow[] | null | undefined
  pciMappings?: readonly MappingRow[] | null | undefined
}

const hub = 9

/** Mappings come first: they do not require root@pam, and a guest can move to another node that has one. */
export const listPassthroughDevices = ({ usb, pci, usbMappings, pciMappings }: Lists): PassthroughDevice[] => [
  ...(usbMappings ?? []).map((row) => mapped('usb', row)),
  ...(pciMappings ?? []).map((row) => mapped('pci', row)),
  ...(usb ?? []).filter((row) => row.class !== hub).map((row, _, all) => usbDevice(row, all)),
  ...(pci ?? []).map((row): PassthroughDevice => ({
    id: `pci:${row.id}`,
    kind: 'pci',
    name: pciName(row),
    nodes: null,
    iommuGroup: row.iommugroup,
    type: row.class,
  })),
]

/** A setting may leave out the domain. */
export const fullPciAddress = (address: string): string => address.toLowerCase().replace(/^(?=\w\w:)/, '0000:')

/** `hosts` is the list of a `hostpci` line, where an address without a function means all functions. */
export const namesPciDevice = (hosts: string, address: string): boolean =>
  hosts.split(';').some((host) => /:\w\w/.test(host) && address.startsWith(fullPciAddress(host)))

export const pciName = (row: PciRow): string => [row.vendor_name, row.device_name].filter(Boolean).join(' ') || row.id

/** Of two devices with the same ID, QEMU takes whichever it finds first. */
function usbDevice(
  { vendid, prodid, manufacturer, product, busnum, usbpath }: UsbRow,
  all: readonly UsbRow[],
): PassthroughDevice {
  const id = `usb:${vendid}:${prodid}`
  const name = [manufacturer, product].filter(Boolean).join(' ') || `${vendid}:${prodid}`
  const device = { id, kind: 'usb', name, nodes: null, iommuGroup: null, type: null } as const
  const hasTwin = all.filter((other) => other.vendid === vendid && other.prodid === prodid).length > 1
  if (!hasTwin || busnum === undefined || !usbpath) return device
  return { ...device, id: `usb:${busnum}-${usbpath}`, name: `${name} (${busnum}-${usbpath})`, sharedId: id }
}

const mapped = (kind: PassthroughDevice['kind'], { id, map = [] }: MappingRow): PassthroughDevice => ({
  id: `${kind}-mapping:${id}`,
  kind,
  name: id,
  nodes: [...new Set(map.flatMap((line) => parseProperty(line).options['node'] ?? []))],
  iommuGroup: null,
  type: null,
})
