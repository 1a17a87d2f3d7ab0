import { isOnLink } from '@steward/pve-format'
import { memoizeByObject } from '../memoize.ts'
import { addressedCardsOf, isSameAddress, type Segment } from './cards.ts'
import type { Topology, TopologyGuest } from './topology.ts'

/** A static address of a node or of a running guest, with which another guest's can be compared. */
export type Neighbor = Segment & { cidr: string; gateway: string | null }

export const nodeAddressesOf = (node: string, { nodes }: Topology): Neighbor[] =>
  (nodes.get(node)?.interfaces ?? []).flatMap((item) => {
    const [bridge = '', tag] = item.iface.split('.')
    if (!bridge.startsWith('vmbr')) return []
    return [
      [item.cidr, item.gateway],
      [item.cidr6, item.gateway6],
    ].flatMap(([cidr, gateway = null]) => (cidr ? [{ bridge, tag: Number(tag) || null, cidr, gateway }] : []))
  })

/** Those on the guest's own node: on another, a bridge of the same name may lead elsewhere. */
export function neighborsOf(guest: { node: string; vmid?: number }, topology: Topology): Neighbor[] {
  const ofGuests = topology.guests
    .filter(
      ({ vmid, node, state, isHidden }) => vmid !== guest.vmid && node === guest.node && state === 'ok' && !isHidden,
    )
    .flatMap(({ config }) => addressedCardsOf(config))
    .flatMap(({ bridge, tag, ip, isDisconnected }) =>
      ip.flatMap(({ cidr, gateway }) => (cidr && !isDisconnected ? [{ bridge, tag, cidr, gateway }] : [])),
    )
  return [...nodeAddressesOf(guest.node, topology), ...ofGuests]
}

/** An item of the group that has more than half of all items. */
export const majorityOf = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item | undefined =>
  [...Map.groupBy(items, keyOf).values()].find(({ length }) => length * 2 > items.length)?.[0]

/** A neighbor with the gateway that most hosts of this subnet use. */
export const usualRouteOf = (address: string, neighbors: readonly Neighbor[]): Neighbor | undefined =>
  majorityOf(
    neighbors.filter(
      ({ cidr, gateway }) => isOnLink(address, cidr) && isOnLink(gateway, cidr) && !isSameAddress(cidr, gateway),
    ),
    ({ gateway }) => gateway,
  )

/** The bridge and VLAN of most hosts of this subnet. */
export const usualSegmentOf = (address: string, neighbors: readonly Neighbor[]): Segment | undefined =>
  majorityOf(
    neighbors.filter(({ cidr }) => isOnLink(address, cidr)),
    ({ bridge, tag }) => `${bridge} ${tag}`,
  )

const networkKey = (node: string, { bridge, tag }: Segment, family: number): string =>
  `${node} ${bridge} ${tag ?? 1} ${family}`

const indexOfGateways = memoizeByObject((topology: Topology) => {
  const routes = [...topology.nodes.keys()].flatMap((node) =>
    neighborsOf({ node }, topology).flatMap(({ gateway, ...segment }) =>
      gateway ? { key: networkKey(node, segment, gateway.includes(':') ? 6 : 4), gateway } : [],
    ),
  )
  const networks = [...Map.groupBy(routes, ({ key }) => key)]
  return new Map(networks.map(([key, all]) => [key, majorityOf(all, ({ gateway }) => gateway)?.gateway]))
})

/** The gateway of most static hosts on this bridge and VLAN. */
export const usualGatewayOf = (
  { node }: TopologyGuest,
  segment: Segment,
  family: 4 | 6,
  topology: Topology,
): string | undefined => indexOfGateways(topology).get(networkKey(node, segment, family))
