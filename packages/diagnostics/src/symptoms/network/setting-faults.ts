import {
  chooseBridge,
  connectCard,
  editCloudInit,
  editHardware,
  editNetwork,
  editOptions,
  giveOwnAddress,
  setCardAddress,
  setCardBridge,
  setNameserver,
  setVlanTag,
} from '@steward/causes/repairs'
import type { Repair } from '@steward/contracts'
import { isLoopback, canonicalNetwork, isOnLink } from '@steward/pve-format'
import {
  addressedCardsOf,
  hasLeases,
  hasManagedNetwork,
  isSameAddress,
  isSameSegment,
  mainCardOf,
  majorityOf,
  nameserversOf,
  neighborsOf,
  usualRouteOf,
  usualSegmentOf,
  type AddressFault,
  type Card,
  type NetworkFault,
  type Segment,
  type Topology,
  type TopologyGuest,
} from '@steward/verdicts/dependencies'
import { cause, repairsFor, settingLines, type Cause } from '../result.ts'
import { nameOf } from '../text.ts'

type Place = { guest: TopologyGuest; topology: Topology }

export const segmentName = ({ bridge, tag }: Segment): string => (tag === null ? `${bridge}` : `${bridge}, VLAN ${tag}`)

export const editAddress = (guest: TopologyGuest): Repair[] =>
  hasManagedNetwork(guest.config ?? {}) ? repairsFor(guest, [guest.kind === 'lxc' ? editHardware : editCloudInit]) : []

/** Offers the gateway of the other hosts in the subnet, if the card has another one. */
export function gatewayRepairs({ guest, topology }: Place, card: Card, family: 4 | 6): Repair[] {
  const { cidr, gateway } = card.ip[family === 4 ? 0 : 1]
  const usual = cidr && usualRouteOf(cidr, neighborsOf(guest, topology))?.gateway
  if (!usual || isSameAddress(usual, gateway) || isSameAddress(usual, cidr)) return editAddress(guest)
  return [...setCardAddress(guest, card.key, family === 4 ? { gw: usual } : { gw6: usual }), ...editAddress(guest)]
}

/** Offers the DNS server of the other guests on the same network, unless that is one of those that fail. */
export function nameserverRepairs({ guest, topology }: Place, failing: readonly string[]): Repair[] {
  const card = mainCardOf(addressedCardsOf(guest.config))
  if (!card || !hasManagedNetwork(guest.config ?? {})) return []
  const servers = topology.guests
    .filter(({ vmid, isHidden, state }) => vmid !== guest.vmid && !isHidden && state === 'ok')
    .filter(({ config }) => addressedCardsOf(config).some((other) => isSameSegment(other, card)))
    .flatMap((other) => nameserversOf(other, topology)?.slice(0, 1) ?? [])
    .filter((address) => !isLoopback(address) && address !== '100.100.100.100')
    .filter((address) => ['static', 'automatic'].includes(card.ip[address.includes(':') ? 1 : 0].method))
  const usual = majorityOf(servers, String)
  const edit = repairsFor(guest, [guest.kind === 'lxc' ? editOptions : editCloudInit])
  // If the usual server fails, nothing shows that a rarer one works.
  return usual && !failing.includes(usual) ? [...setNameserver(guest, usual), ...edit] : edit
}

const moveCard = ({ vmid }: TopologyGuest, card: Card, { bridge, tag }: Segment): Repair[] =>
  bridge !== null && bridge !== card.bridge
    ? setCardBridge(vmid, card.key, bridge)
    : tag === card.tag
      ? []
      : setVlanTag(vmid, card.key, tag)

function describeAddressFault({ id, card, cidr, gateway }: AddressFault, place: Place): Cause {
  const { guest, topology } = place
  const family = cidr.includes(':') ? 6 : 4
  const more = { evidence: settingLines(guest, card.addressKey), repairs: gatewayRepairs(place, card, family) }
  const values = { cidr, gateway: gateway ?? '' }
  const usual = usualRouteOf(cidr, neighborsOf(guest, topology))
  if (id === 'gateway-outside-subnet' && usual && isOnLink(gateway, usual.cidr)) {
    const prefix = usual.cidr.replace(/.*\//, '')
    const wider = cidr.replace(/\d+$/, prefix)
    const repairs = setCardAddress(guest, card.key, family === 4 ? { ip: wider } : { ip6: wider })
    return cause('prefix-wrong', 'setting', { ...values, prefix }, { ...more, repairs })
  }
  return cause(id, id === 'address-is-gateway' ? 'certain' : 'setting', values, more)
}

/** The words and repairs for a fault in a guest's network settings. */
export function describeNetworkFault(fault: NetworkFault, place: Place): Cause {
  const { guest, topology } = place
  const { card } = fault
  const values = { card: card.key, node: guest.node, bridge: card.bridge ?? '', tag: card.tag ?? '' }
  const evidence = settingLines(guest, ...new Set([card.key, card.addressKey]))
  const withRepairs = (...repairs: Repair[][]) => ({ evidence, repairs: repairs.flat() })
  switch (fault.id) {
    case 'card-disconnected':
      return cause(fault.id, 'setting', values, withRepairs(connectCard(guest.vmid, card.key)))
    case 'bridge-missing':
      return cause(fault.id, 'certain', values, withRepairs(repairsFor(guest, [chooseBridge], { nic: card.key })))
    case 'vlan-not-on-bridge': {
      const bridge = topology.nodes.get(guest.node)?.interfaces?.find(({ iface }) => iface === card.bridge)
      const address = card.ip[0].cidr ?? card.ip[1].cidr ?? guest.addresses[0] ?? ''
      const usual = usualSegmentOf(address, neighborsOf(guest, topology)) ?? { bridge: card.bridge, tag: null }
      const more = withRepairs(moveCard(guest, card, usual), repairsFor(guest, [editNetwork]))
      return cause(
        fault.id,
        'certain',
        { ...values, vids: bridge?.bridge_vids?.replaceAll(/[\s,;]+/g, ', ') ?? '' },
        more,
      )
    }
    case 'subnet-elsewhere': {
      const places = { cidr: fault.cidr, own: segmentName(card), usual: segmentName(fault.usual) }
      return cause(fault.id, 'setting', { ...values, ...places }, withRepairs(moveCard(guest, card, fault.usual)))
    }
    case 'address-missing':
      return cause(
        fault.id,
        'setting',
        values,
        withRepairs(setCardAddress(guest, card.key, { ip: 'dhcp' }), editAddress(guest)),
      )
    case 'subnet-unlike-neighbors': {
      const usual = canonicalNetwork(fault.usual.cidr) ?? ''
      return cause(fault.id, 'setting', { cidr: fault.cidr, usual }, withRepairs(editAddress(guest)))
    }
    case 'gateway-unlike-neighbors': {
      const more = withRepairs(gatewayRepairs(place, card, fault.cidr.includes(':') ? 6 : 4))
      return cause(fault.id, 'setting', { gateway: fault.gateway, usual: fault.usual.gateway ?? '' }, more)
    }
    case 'address-duplicate':
    case 'mac-duplicate': {
      const { id, other, address } = fault
      const input = { other: other.vmid, ...(id === 'address-duplicate' && { address }) }
      // That repair changes a static address to DHCP, which cuts the guest off where there is no server.
      const needsDhcp = id === 'address-duplicate' && card.ip.some(({ cidr }) => isSameAddress(cidr, address))
      const isOffered = !other.isHidden && (!needsDhcp || hasLeases(card, topology))
      const more = withRepairs(isOffered ? repairsFor(guest, [giveOwnAddress], input) : [], editAddress(guest))
      return cause(id, 'certain', { other: nameOf(other), address }, more)
    }
    case 'dns-unusable': {
      const { address } = fault
      return cause(
        fault.id,
        'setting',
        { address },
        { evidence: [`nameserver ${address}`], repairs: nameserverRepairs(place, [address]) },
      )
    }
    case 'address-is-gateway':
    case 'gateway-missing':
    case 'gateway-outside-subnet':
      return describeAddressFault(fault, place)
  }
}
