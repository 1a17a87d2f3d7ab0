import { parseProperty, type ConfigValues, type PciRow } from '@steward/pve-format'
import type { GuestNow, PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import { uncheckedDevice, type DeviceProblem } from './network-devices.ts'
import { detachedWith, detachingLines, readPciAddresses } from '../node/pci-devices.ts'
import { readPassthroughLosses } from '../node/passthrough-losses.ts'

type Place = Pick<GuestNow, 'kind' | 'node' | 'vmid'>

/** Devices of the node that a VM would not get at its start, or must not take. It starts without a USB device that is not mapped. */
export async function readPassthroughProblems(
  guest: Place,
  lines: ConfigValues,
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const hasPci = Object.keys(lines).some((key) => key.startsWith('hostpci'))
  const present = hasPci ? await pve.node.pciDevices(guest.node) : null
  const found = await Promise.all([
    readUnmapped(guest, lines, pve),
    readTaken(guest, lines, pve),
    present ? readNeededByNode(guest, lines, present, pve) : readNeededForRestrictedUser(guest, lines, pve),
  ])
  return [...findMissing(guest, lines, present), ...found.flat()]
}

/**
 * Uses the saved report, because a fresh one waits for every storage, which this very VM may serve. Cards may have been
 * moved since, so the block can be overridden.
 */
async function readNeededByNode(
  { node, vmid }: Place,
  lines: ConfigValues,
  present: readonly PciRow[],
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const addresses = await Promise.all(detachingLines(lines).map((line) => readPciAddresses(line, node, pve)))
  const devices = detachedWith(
    addresses.flatMap((some) => some ?? []),
    present,
  )
  const losses = await readPassthroughLosses({ node, devices }, () => pve.disks.report(node), pve)
  return losses.flatMap(({ id: part, isNeeded, says }): DeviceProblem | [] => {
    if (isNeeded === 'yes') return { part, says, isSure: true, overrideKey: `${part}:${vmid}` }
    return isNeeded === 'maybe' ? { part, says, isSure: false, unchecked: true } : []
  })
}

/** A board or a guest's user can start the VM too, but may not learn anything about the node. */
async function readNeededForRestrictedUser(
  guest: Place,
  lines: ConfigValues,
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const auditor = detachingLines(lines).length > 0 ? pve.asAuditor?.() : null
  const present = await auditor?.node.pciDevices(guest.node)
  const problems = auditor && present ? await readNeededByNode(guest, lines, present, auditor) : []
  return problems.some(({ isSure }) => isSure)
    ? [{ part: 'pci-needed', isSure: true, says: say('device.node-needs', { node: guest.node }) }]
    : []
}

/** PCI devices of the node. An address without a function means all functions. */
const devicesIn = (lines: ConfigValues) =>
  Object.entries(lines).flatMap(([key, line]) => {
    if (!/^hostpci\d+$/.test(key)) return []
    const { first, options } = parseProperty(line)
    const addresses = (options['host'] ?? first ?? '').split(';').filter(Boolean)
    return addresses.map((address) => ({
      key,
      address: shortAddress(address),
      isShared: options['mdev'] !== undefined,
    }))
  })
const shortAddress = (address: string): string => address.toLowerCase().replace(/^0000:/, '')
const isSame = (a: string, b: string) => a === b || a.startsWith(`${b}.`) || b.startsWith(`${a}.`)

/** Addresses change when a card is added or moved (qemu-server: src/PVE/QemuServer/PCI.pm, parse_hostpci). */
function findMissing({ node }: Place, lines: ConfigValues, present: readonly PciRow[] | null): DeviceProblem[] {
  const own = devicesIn(lines)
  if (present === null) return own.map(({ key, address }) => uncheckedDevice(key, address, node))
  return own
    .filter(({ address }) => !present.some((other) => isSame(shortAddress(other.id), address)))
    .map(({ key, address }) => ({
      part: key,
      isSure: true,
      says: say('power.no-device', { key, device: address, node }),
    }))
}

function mappingIn(key: string, line: string): Parameters<PveReader['node']['hasMapping']>[1] | null {
  const { first, options } = parseProperty(line)
  if (/^virtiofs\d+$/.test(key)) return { kind: 'dir', mapping: options['dirid'] ?? first ?? '' }
  const { mapping } = options
  if (mapping === undefined) return null
  return /^hostpci\d+$/.test(key) ? { kind: 'pci', mapping } : /^usb\d+$/.test(key) ? { kind: 'usb', mapping } : null
}

async function readUnmapped({ node }: Place, lines: ConfigValues, pve: PveReader): Promise<DeviceProblem[]> {
  const found = Object.entries(lines).map(async ([key, line]) => {
    const wanted = mappingIn(key, line)
    if (!wanted) return []
    const isMapped = await pve.node.hasMapping(node, wanted)
    if (isMapped !== false) return isMapped ? [] : [uncheckedDevice(key, wanted.mapping, node)]
    return [{ part: key, isSure: true, says: say('power.no-mapping', { key, mapping: wanted.mapping, node }) }]
  })
  return (await Promise.all(found)).flat()
}

/**
 * Several VMs may have the same device configured, but only one of them can run, unless each gets a mediated slice of
 * it (qemu-server: src/PVE/QemuServer/PCI.pm, reserve_pci_usage).
 */
async function readTaken(guest: Place, lines: ConfigValues, pve: PveReader): Promise<DeviceProblem[]> {
  const exclusiveIn = (values: ConfigValues) => devicesIn(values).filter(({ isShared }) => !isShared)
  const own = exclusiveIn(lines)
  const others = own.length === 0 ? [] : await pve.guest.runningBeside(guest)
  return own.flatMap(({ key, address }) => {
    const holder = others.find(({ values }) => exclusiveIn(values).some((device) => isSame(device.address, address)))
    return holder
      ? [{ part: key, isSure: true, says: say('power.device-in-use', { device: address, name: holder.name }) }]
      : []
  })
}
