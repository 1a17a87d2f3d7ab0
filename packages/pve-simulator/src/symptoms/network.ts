import { BlockList, isIPv4 } from 'node:net'
import { networkCardsOf } from '../guests/network-cards.ts'
import { type ConfigValue, type Guest, isRunning, staticAddressOf } from '../world/guest.ts'
import { liveInterfaces, portsOf, splitInterfaceList } from '../world/interfaces.ts'
import type { Interface, Node } from '../world/node.ts'
import type { World } from '../world/world.ts'
import { optionOf } from './option.ts'

const interfaceOf = (node: Node, name: string | undefined) => liveInterfaces(node).find(({ iface }) => iface === name)

/** A bond or bridge has a link while one of its ports has. */
export function hasLink(node: Node, name: string, depth = 0): boolean {
  const ports = depth > 3 ? [] : portsOf(interfaceOf(node, name) ?? {})
  return ports.length === 0 ? !node.noCarrier.has(name) : ports.some((port) => hasLink(node, port, depth + 1))
}

const isVlanAware = (bridge: Interface) => Number(bridge.bridge_vlan_aware ?? 0) === 1

const carriesVlan = (bridge: Interface, tag: number): boolean =>
  tag === 1 ||
  !isVlanAware(bridge) ||
  splitInterfaceList(bridge.bridge_vids ?? '2-4094').some((range) => {
    const [from = 0, to = from] = range.split('-').map(Number)
    return from <= tag && tag <= to
  })

/** Whether the packets of a guest's first card fail to leave its node. */
export function isCardCutOff(world: World, { config: { net0 }, faults, node: name }: Guest): boolean {
  if (faults.loosePort || optionOf(net0, 'link_down') === '1') return true
  const node = world.nodes.get(name)
  const bridge = node && interfaceOf(node, optionOf(net0, 'bridge'))
  if (!bridge) return false
  return !carriesVlan(bridge, Number(optionOf(net0, 'tag') ?? 1)) || !hasLink(node, String(bridge.iface))
}

export const hasNoNetwork = (world: World, guest: Guest): boolean =>
  isCardCutOff(world, guest) || (guest.faults.lease !== undefined && staticAddressOf(guest.config) === undefined)

export function isInOwnSubnet(world: World, guest: Guest, host: string): boolean {
  const address = currentAddresses(world, guest).find(isIPv4)
  if (!address) return false
  const prefix = optionOf(guest.config.ipconfig0 ?? guest.config.net0, 'ip')?.split('/')[1]
  const subnet = new BlockList()
  subnet.addSubnet(address, Number(prefix ?? prefixOf(address)))
  return subnet.check(host)
}

/** Whether the guest's gateway is its node, which has lost its NAT rule. */
export function lacksNat(world: World, { config: { net0, ipconfig0 }, node: name }: Guest): boolean {
  const node = world.nodes.get(name)
  if (!node?.faults.noNat) return false
  const bridge = interfaceOf(node, optionOf(net0, 'bridge'))
  return String(bridge?.cidr).split('/')[0] === optionOf(ipconfig0 ?? net0, 'gw')
}

/** The addresses of a guest's first card. Unlike a real lease, a simulated one ends as soon as DHCP is out of reach. */
export function currentAddresses(world: World, guest: Guest): readonly string[] {
  const fixed = staticAddressOf(guest.config)
  if (fixed === undefined && hasNoNetwork(world, guest))
    return guest.faults.lease === 'link-local' ? [`169.254.7.${1 + (guest.vmid % 250)}`] : []
  if (guest.type === 'qemu') return guest.addresses
  if (guest.config.net0 !== undefined && !/\bip6?=/.test(String(guest.config.net0))) return []
  return [fixed ?? guest.addresses[0] ?? '192.168.1.50', ...guest.addresses.slice(1)]
}

export const prefixOf = (address: string): number =>
  address.includes(':') ? 64 : address.startsWith('169.254.') ? 16 : 24

/** Only some changes plug a card in again (qemu-server: vmconfig_update_net; pve-container: update_net). */
export function replugChangedCard(guest: Guest, before: ConfigValue | undefined): void {
  const options = ['bridge', 'tag', 'firewall', ...(guest.type === 'lxc' ? ['link_down'] : [])]
  if (options.some((name) => optionOf(before, name) !== optionOf(guest.config.net0, name)))
    guest.faults = { ...guest.faults, loosePort: false }
}

type GuestPort = { name: string; kind: 'tun' | 'veth' | 'bridge'; master: string | undefined }

/** The interfaces that PVE creates on the node for a guest's cards (pve-common: src/PVE/Network.pm, tap_plug). */
export function guestPortsOf(node: Node, guest: Guest): GuestPort[] {
  if (!isRunning(guest)) return []
  return networkCardsOf(guest.config).flatMap(([key, card]): GuestPort[] => {
    const id = `${guest.vmid}i${key.slice(3)}`
    const port =
      guest.type === 'qemu'
        ? ({ name: `tap${id}`, kind: 'tun' } as const)
        : ({ name: `veth${id}`, kind: 'veth' } as const)
    if (guest.type === 'lxc' && optionOf(card, 'link_down') === '1') return [{ ...port, master: undefined }]
    const [name, tag] = [optionOf(card, 'bridge'), optionOf(card, 'tag')]
    const bridge = interfaceOf(node, name)
    const target = tag !== undefined && bridge?.type === 'bridge' && !isVlanAware(bridge) ? `${name}v${tag}` : name
    const master = key === 'net0' && guest.faults.loosePort ? undefined : target
    if (optionOf(card, 'firewall') !== '1') return [{ ...port, master }]
    const outer = `fwpr${id.replace('i', 'p')}`
    return [
      { ...port, master: `fwbr${id}` },
      { name: `fwbr${id}`, kind: 'bridge', master: undefined },
      { name: `${outer}@fwln${id}`, kind: 'veth', master },
      { name: `fwln${id}@${outer}`, kind: 'veth', master: `fwbr${id}` },
    ]
  })
}
