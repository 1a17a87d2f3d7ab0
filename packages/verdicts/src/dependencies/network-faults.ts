import { isLoopback, isOnLink, parsePortList, type ConfigValues } from '@steward/pve-format'
import { addressedCardsOf, isSameAddress, isSameSegment, mainCardOf, type Card, type Segment } from './cards.ts'
import { cardDependencies, nameserversOf } from './dependencies.ts'
import { majorityOf, neighborsOf, usualSegmentOf, type Neighbor } from './neighbors.ts'
import { guestsAt, type Topology, type TopologyGuest } from './topology.ts'

export type AddressFault = {
  id: 'address-is-gateway' | 'gateway-missing' | 'gateway-outside-subnet'
  card: Card
  cidr: string
  gateway: string | null
}

/** What in a guest's settings keeps it from the network. Some of it may be on purpose. */
export type NetworkFault =
  | AddressFault
  | ({ card: Card } & (
      | { id: 'card-disconnected' | 'bridge-missing' | 'vlan-not-on-bridge' | 'address-missing' }
      | { id: 'subnet-elsewhere'; cidr: string; usual: Segment }
      | { id: 'subnet-unlike-neighbors' | 'gateway-unlike-neighbors'; cidr: string; gateway: string; usual: Neighbor }
      | { id: 'address-duplicate' | 'mac-duplicate'; address: string; other: TopologyGuest }
      | { id: 'dns-unusable'; address: string }
    ))

/** The faults that need no knowledge of the cluster. One default route is enough, and a router may announce IPv6's. */
export function addressFaultsOf(config: ConfigValues): AddressFault[] {
  const cards = addressedCardsOf(config)
  const hasRoute = cards.some(({ ip }) => ip.some(({ gateway, method }) => gateway !== null || method === 'automatic'))
  return cards.flatMap((card) =>
    card.ip.flatMap(({ cidr, gateway, family }): AddressFault[] => {
      if (cidr === null) return []
      const about = { card, cidr, gateway }
      if (gateway === null) return hasRoute || family === 6 ? [] : [{ id: 'gateway-missing', ...about }]
      if (isSameAddress(cidr, gateway)) return [{ id: 'address-is-gateway', ...about }]
      return isOnLink(gateway, cidr) === false ? [{ id: 'gateway-outside-subnet', ...about }] : []
    }),
  )
}

/** Whether a guest shows that this network has a DHCP server. */
export const hasLeases = (segment: Segment, { guests }: Pick<Topology, 'guests'>): boolean =>
  guests.some(({ state, addresses, config }) => {
    const [card, ...others] = state === 'ok' && addresses.length > 0 ? addressedCardsOf(config) : []
    return card?.ip[0].method === 'automatic' && others.length === 0 && isSameSegment(card, segment)
  })

function differencesFromNeighbors(card: Card, neighbors: readonly Neighbor[], topology: Topology): NetworkFault[] {
  return card.ip.flatMap(({ cidr, gateway, family }): NetworkFault[] => {
    if (cidr === null) return []
    const near = neighbors.filter((other) => isSameSegment(other, card) && other.cidr.includes(':') === (family === 6))
    const peers = near.filter((other) => isOnLink(cidr, other.cidr))
    const segment = peers.length === 0 ? usualSegmentOf(cidr, neighbors) : undefined
    if (segment) return [{ id: 'subnet-elsewhere', card, cidr, usual: segment }]
    if (gateway === null || !isOnLink(gateway, cidr) || guestsAt(gateway, topology).length > 0) return []
    if (near.some((other) => isSameAddress(other.gateway, gateway) || isSameAddress(other.cidr, gateway))) return []
    const routed = (peers.length > 0 ? peers : near).filter((other) => other.gateway !== null)
    // A single neighbor is as likely to be the wrong one.
    const usual = routed.length > 1 ? majorityOf(routed, (other) => other.gateway) : undefined
    const id = peers.length > 0 ? 'gateway-unlike-neighbors' : 'subnet-unlike-neighbors'
    return usual ? [{ id, card, cidr, gateway, usual }] : []
  })
}

function duplicatesOf(card: Card, guest: TopologyGuest, topology: Topology): NetworkFault[] {
  const bridge = topology.nodes.get(guest.node)?.interfaces?.find(({ iface }) => iface === card.bridge)
  const isLocal = bridge?.type === 'bridge' && parsePortList(bridge.bridge_ports).length === 0
  const cardsNear = (other: TopologyGuest) =>
    other.vmid === guest.vmid || other.state !== 'ok' || (isLocal && other.node !== guest.node)
      ? []
      : addressedCardsOf(other.config).filter((theirs) => !theirs.isDisconnected && isSameSegment(theirs, card))
  const twin = topology.guests.find((other) => cardsNear(other).some(({ mac }) => mac === card.mac))
  if (twin && card.mac) return [{ id: 'mac-duplicate', card, address: card.mac, other: twin }]
  // Further addresses that guests report are often shared on purpose.
  const addressesOn = ({ ip }: Card, owner: TopologyGuest) =>
    ip[0].cidr === null && addressedCardsOf(owner.config).length === 1
      ? [...owner.addresses.slice(0, 1), ...(ip[1].cidr ? [ip[1].cidr] : [])]
      : ip.flatMap(({ cidr }) => cidr ?? [])
  return addressesOn(card, guest).flatMap((address): NetworkFault[] => {
    const other = guestsAt(address, topology).find((owner) =>
      cardsNear(owner).some((theirs) => addressesOn(theirs, owner).some((text) => isSameAddress(text, address))),
    )
    return other ? [{ id: 'address-duplicate', card, address: address.replace(/\/.*/, ''), other }] : []
  })
}

/** Tailscale's resolver only answers on a host that runs Tailscale, and the node's loopback only on the node. */
function isUnusableNameserver(address: string, { kind, config }: TopologyGuest): boolean {
  const isInherited = config?.['nameserver'] === undefined
  if (isLoopback(address)) return isInherited
  if (address !== '100.100.100.100' && !isSameAddress(address, 'fd7a:115c:a1e0::53')) return false
  return kind === 'lxc' ? !Object.values(config ?? {}).some((line) => line.includes('dev/net')) : isInherited
}

/** For the diagnosis, for problems, and for the plans that create, edit or move a guest. */
export function networkFaultsOf(guest: TopologyGuest, topology: Topology): NetworkFault[] {
  const cards = addressedCardsOf(guest.config)
  const main = mainCardOf(cards)
  if (!guest.config || !main) return []
  const neighbors = neighborsOf(guest, topology)
  const faults = cards.flatMap((card): NetworkFault[] => {
    if (card.isDisconnected) return [{ id: 'card-disconnected', card }]
    const failed = cardDependencies(card, topology.nodes.get(guest.node)).find(({ state }) => state === 'failed')
    if (card.bridge === null ? guest.kind === 'lxc' : failed?.kind === 'bridge') return [{ id: 'bridge-missing', card }]
    // Guests of one bridge reach each other in any VLAN, so a router among them needs none on the uplink.
    const hasLocalRouter = () =>
      topology.guests.some(({ vmid, node, config }) => {
        const theirs = vmid !== guest.vmid && node === guest.node ? addressedCardsOf(config) : []
        return (theirs.length > 1 || cards.length > 1) && theirs.some((other) => isSameSegment(other, card))
      })
    if (failed?.kind === 'vlan' && !hasLocalRouter()) return [{ id: 'vlan-not-on-bridge', card }]
    return [...differencesFromNeighbors(card, neighbors, topology), ...duplicatesOf(card, guest, topology)]
  })
  if (cards.every(({ ip }) => ip.every(({ method }) => method === 'none')))
    faults.push({ id: 'address-missing', card: main })
  faults.push(...addressFaultsOf(guest.config))
  const servers = nameserversOf(guest, topology) ?? []
  if (servers[0] !== undefined && servers.every((address) => isUnusableNameserver(address, guest)))
    faults.push({ id: 'dns-unusable', card: main, address: servers[0] })
  return faults
}
