import type { TranslatableMessage } from '@steward/contracts'
import {
  getOwnProperty,
  interfaceWithDependencies,
  pciAddressInName,
  pciName,
  type NodeInterface,
  type PciRow,
} from '@steward/pve-format'
import {
  contentsOf,
  diskLayoutOf,
  disksOf,
  isOnController,
  type DiskLayout,
  type DiskReport,
  type PhysicalDisk,
} from '@steward/verdicts/disks'
import type { NetworkNow, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { say } from '../../say.ts'
import { listNames } from '../list-names.ts'
import { readDiskSources } from './disk-layout.ts'

/** Something that a node loses with PCI devices, and whether the node itself needs it. */
export type PassthroughLoss = { id: string; isNeeded: 'yes' | 'maybe' | 'no'; says: TranslatableMessage }

type Detached = { node: string; devices: readonly PciRow[] }

export const deviceNames = (devices: readonly PciRow[]): string =>
  devices.map((row) => `${pciName(row)} (${row.id.replace(/^0000:/, '')})`).join(', ')

// The classes are those of pci.ids.
const isDiskController = (row: PciRow): boolean => /^0x(?:01|0c04)/.test(row.class)
const isNetworkCard = (row: PciRow): boolean => /^0x(?:02|0c06)/.test(row.class)
const isUsbController = (row: PciRow): boolean => row.class.startsWith('0x0c03')

/** Traces the node's network and disks to the devices that a VM's start takes from it. */
export async function readPassthroughLosses(
  { node, devices }: Detached,
  readReport: () => Promise<DiskReport | null>,
  pve: PveReader,
): Promise<PassthroughLoss[]> {
  const forNetwork = devices.filter((row) => isNetworkCard(row) || isUsbController(row))
  const forDisks = devices.filter((row) => isDiskController(row) || isUsbController(row))
  if (forNetwork.length + forDisks.length === 0) return []
  const report = await readReport()
  const losses: PassthroughLoss[] = []
  if (forNetwork.length > 0) {
    const network = await pve.node.network(node).catch(nullIfUnreadable)
    const traced = networkLosses({ node, devices: forNetwork }, network, report?.cards ?? {})
    const isCertain = traced.some(({ isNeeded }) => isNeeded === 'yes')
    losses.push(...(isCertain ? traced : ((await lastCardLoss({ node, devices }, network, pve)) ?? traced)))
  }
  if (forDisks.length > 0) {
    const sources = await readDiskSources(pve, node, report, nullIfUnreadable).catch(nullIfUnreadable)
    losses.push(...diskLosses({ node, devices: forDisks }, sources && diskLayoutOf(sources)))
  }
  return losses
}

/** A node that loses all its PCI network cards is cut off, whatever their names say, unless it uses one on USB. */
async function lastCardLoss(
  { node, devices }: Detached,
  network: NetworkNow | null,
  pve: PveReader,
): Promise<PassthroughLoss[] | null> {
  const cards = devices.some(isNetworkCard) ? ((await pve.node.pciDevices(node)) ?? []).filter(isNetworkCard) : []
  const hasUsbCard = network?.interfaces.some(({ name }) => /^(?:enx|en\w+u\d)/.test(name))
  if (cards.length === 0 || hasUsbCard || !cards.every(({ id }) => devices.some((gone) => gone.id === id))) return null
  return [{ id: 'pci-network', isNeeded: 'yes', says: say('device.last-card', { node, devices: deviceNames(cards) }) }]
}

const untraced = (what: 'network' | 'disks', { node, devices }: Detached): PassthroughLoss => ({
  id: `pci-${what}-untraced`,
  isNeeded: 'maybe',
  says: say(`device.${what}-untraced`, { node, devices: deviceNames(devices) }),
})

const hasOwnAddress = ({ settings, automatic, automatic6 }: NodeInterface): boolean =>
  automatic || automatic6 || 'cidr' in settings || 'cidr6' in settings

/** The cards below an interface. One that a running VM has taken is missing. */
const cardsBelow = (name: string, all: readonly NodeInterface[]): string[] =>
  interfaceWithDependencies(name, all).filter((card) =>
    all.some((other) => other.name === card && !other.missing && /^(?:eth|unknown|OVSPort)$/.test(other.type)),
  )

function networkLosses(
  detached: Detached,
  network: NetworkNow | null,
  addresses: DiskReport['cards'],
): PassthroughLoss[] {
  const { node, devices } = detached
  const { interfaces = [], guests = {} } = network ?? {}
  const addressOf = (card: string) => getOwnProperty(addresses, card) ?? pciAddressInName(card)
  const losses = interfaces.flatMap((iface): PassthroughLoss | [] => {
    const cards = cardsBelow(iface.name, interfaces)
    const gone = cards.filter((card) => devices.some(({ id }) => id === addressOf(card)))
    if (gone.length === 0) return []
    const [id, params] = [`pci-network-${iface.name}`, { node, iface: iface.name, cards: gone.join(', ') }]
    const names = listNames(getOwnProperty(guests, iface.name) ?? [])
    if (!hasOwnAddress(iface))
      return names ? { id, isNeeded: 'no', says: say('device.guest-network', { ...params, names }) } : []
    // PVE does not show which of several ports has the cable.
    return gone.length < cards.length
      ? { id, isNeeded: 'maybe', says: say('device.one-port', params) }
      : { id, isNeeded: 'yes', says: say('device.node-network', params) }
  })
  const used = interfaces.filter(hasOwnAddress).flatMap(({ name }) => cardsBelow(name, interfaces))
  // Names for onboard cards and slots are never given to a USB card.
  const mayLeave = (card: string) =>
    addressOf(card) === null && (devices.some(isNetworkCard) || !/^en[os]\d/.test(card))
  return used.length === 0 || used.some(mayLeave) ? [...losses, untraced('network', detached)] : losses
}

const carriersOf = ({ root, storages }: DiskLayout) => [root, ...storages.map(({ carrier }) => carrier)]

/** The disks below the node's system, storages and mounts. */
export const neededDiskIds = (layout: DiskLayout): ReadonlySet<string> =>
  new Set([...carriersOf(layout), ...layout.mounts.map(({ carrier }) => carrier)].flatMap(disksOf))

function diskLosses(detached: Detached, layout: DiskLayout | null): PassthroughLoss[] {
  if (!layout?.disks.length) return [untraced('disks', detached)]
  const { node, devices } = detached
  const needed = neededDiskIds(layout)
  const isNeeded = (disk: PhysicalDisk) =>
    needed.has(disk.id) || disk.isCeph || contentsOf(disk).some(({ isMounted }) => isMounted)
  const disksThatAre = (attached: 'yes' | 'maybe') =>
    layout.disks.filter((disk) => isOnController(layout, disk, devices) === attached)
  const [gone, unsure] = [disksThatAre('yes'), disksThatAre('maybe')]
  const paramsOf = (disks: readonly PhysicalDisk[]) => ({ node, disks: listNames(disks.map(({ devpath }) => devpath)) })
  if (gone.some(isNeeded))
    return [{ id: 'pci-disks', isNeeded: 'yes', says: say('device.node-disks', paramsOf(gone.filter(isNeeded))) }]
  // RAID and encrypted volumes cannot be traced to their disks.
  const mayCarry =
    carriersOf(layout).some(({ isUnknown }) => isUnknown) && [...gone, ...unsure].some(({ used }) => used !== null)
  return [
    ...(gone.length > 0
      ? [{ id: 'pci-disks', isNeeded: 'no', says: say('device.other-disks', paramsOf(gone)) } as const]
      : []),
    ...(mayCarry || unsure.some(isNeeded) ? [untraced('disks', detached)] : []),
  ]
}
