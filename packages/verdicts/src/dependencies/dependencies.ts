import { isDataDisk, isHostPath, normalizeAddress, parseDisks, type ConfigValues } from '@steward/pve-format'
import { addressedCardsOf, hasManagedNetwork, isSameAddress, isSameSegment, type Card } from './cards.ts'
import { memoizeByObject } from '../memoize.ts'
import { nodeAddressesOf, usualGatewayOf } from './neighbors.ts'
import { carriesVlan, isPortMissing, isStandardBridgeName, physicalCardsOf } from './ports.ts'
import {
  guestsAt,
  guestsNamed,
  type DependencyState,
  type Topology,
  type TopologyGuest,
  type TopologyNode,
} from './topology.ts'

export const guestServices = ['gateway', 'dns', 'nas'] as const
/** What one guest can provide to others. */
export type GuestService = (typeof guestServices)[number]

export type Dependency = {
  /** `media`: a storage that is only needed for a start, such as that of an ISO image. */
  kind: 'node' | 'storage' | 'media' | 'bridge' | 'vlan' | 'uplink' | 'directory' | 'device' | GuestService
  /** Its name, path or address. */
  id: string
  /** The setting that brings it in. */
  key: string | null
  state: DependencyState
  provider?: TopologyGuest
  /** No setting names the provider. That is enough for a plan's warning, but alone not for a cause. */
  isAssumed?: true
}

const stateOf = (isOk: boolean | undefined): DependencyState =>
  isOk === undefined ? 'unknown' : isOk ? 'ok' : 'failed'

/** The bridge, VLAN and uplink of a card. One working port is enough for an uplink. */
export function cardDependencies(
  { key, bridge: name, tag }: Card,
  node: Pick<TopologyNode, 'interfaces' | 'links'> | undefined,
): Dependency[] {
  if (name === null) return []
  const interfaces = node?.interfaces ?? []
  const bridge = interfaces.find(({ iface }) => iface === name)
  // PVE hides bridges from an account without permission for them.
  const isMissing = isStandardBridgeName(name) && interfaces.some(({ iface }) => isStandardBridgeName(iface))
  const all: Dependency[] = [{ kind: 'bridge', id: name, key, state: bridge ? 'ok' : isMissing ? 'failed' : 'unknown' }]
  if (tag !== null) all.push({ kind: 'vlan', id: String(tag), key, state: stateOf(bridge && carriesVlan(bridge, tag)) })
  const ports = bridge ? physicalCardsOf(name, interfaces) : []
  const carriers = ports.map(
    (port) => !isPortMissing(port, interfaces) && node?.links?.find((link) => link.name === port)?.hasCarrier,
  )
  const state = carriers.includes(true) ? 'ok' : carriers.includes(undefined) ? 'unknown' : 'failed'
  return ports.length === 0 ? all : [...all, { kind: 'uplink', id: ports.join(', '), key, state }]
}

/** The storages, directories and devices that a configuration names. */
export const resourcesOf = memoizeByObject((config: ConfigValues): readonly Omit<Dependency, 'state'>[] => [
  ...parseDisks(config).flatMap((disk): Omit<Dependency, 'state'>[] => {
    const { key, role, storage, volume } = disk
    if (role === 'unused') return []
    if (storage !== null) return [{ kind: isDataDisk(disk) ? 'storage' : 'media', id: storage, key }]
    return isHostPath(disk) ? [{ kind: volume.startsWith('/dev/') ? 'device' : 'directory', id: volume, key }] : []
  }),
  ...Object.entries(config)
    .filter(([key]) => /^(dev|hostpci|usb|virtiofs)\d+$/.test(key))
    .map(([key, line]): Omit<Dependency, 'state'> => ({
      kind: key.startsWith('virtiofs') ? 'directory' : 'device',
      id: line.replace(/,.*/, ''),
      key,
    })),
])

/** Whether the guest with this address can serve it. Of a device outside the cluster, nothing is known. */
export function serviceAt(kind: GuestService, address: string, topology: Topology): Dependency {
  const owners = guestsAt(address, topology).map((provider) => {
    const cards = addressedCardsOf(provider.config)
    const own = cards.filter(({ ip }) => ip.some(({ cidr }) => isSameAddress(cidr, address)))
    const isCutOff = cards.length > 0 && (own.length > 0 ? own : cards).every((card) => card.isDisconnected)
    return { provider, state: isCutOff ? 'failed' : provider.state }
  })
  // A stopped copy may have the address of the guest that runs.
  const owner = owners.find(({ state }) => state !== 'failed') ?? owners[0]
  return { kind, id: address, key: null, state: 'unknown', ...owner }
}

/** The DNS servers that PVE gives a guest; null if they are not known. With DHCP, the lease usually replaces the node's. */
export function nameserversOf({ config, node }: TopologyGuest, { nodes }: Topology): readonly string[] | null {
  if (!config || !hasManagedNetwork(config)) return null
  const own = config['nameserver']?.split(/[\s,;]+/).filter(Boolean)
  const methods = new Set(addressedCardsOf(config).flatMap(({ ip }) => ip.map(({ method }) => method)))
  return own ?? (methods.has('static') && !methods.has('automatic') ? (nodes.get(node)?.nameservers ?? null) : null)
}

/** PVE does not show what a lease or the guest's own settings contain, but a network usually has one of each. */
function assumedServicesOf(guest: TopologyGuest, topology: Topology): Dependency[] {
  const [card, ...others] = addressedCardsOf(guest.config).filter(({ isDisconnected }) => !isDisconnected)
  const families = card?.ip.filter(({ method }) => method === 'automatic' || method === 'unmanaged') ?? []
  if (!card || others.length > 0 || families.length === 0) return []
  const gateways = families.flatMap(({ family }) => usualGatewayOf(guest, card, family, topology) ?? [])
  const isLikeNode =
    nameserversOf(guest, topology) === null &&
    nodeAddressesOf(guest.node, topology).some((own) => isSameSegment(own, card))
  const nameservers = (isLikeNode && topology.nodes.get(guest.node)?.nameservers) || []
  return [
    ...gateways.map((address) => serviceAt('gateway', address, topology)),
    ...nameservers.map((address) => serviceAt('dns', address, topology)),
  ].map((link) => ({ ...link, state: 'unknown', isAssumed: true }))
}

/** A guest with the server's name may be an old copy, so it has only failed if the storage has too. */
function nasOf(server: string, storageState: DependencyState, topology: Topology): Dependency {
  if (normalizeAddress(server)) return serviceAt('nas', server, topology)
  const named = guestsNamed(server, topology)
  const provider = named.find(({ state }) => state !== 'failed') ?? named[0]
  const state = provider?.state === 'failed' && storageState === 'failed' ? 'failed' : 'unknown'
  return { kind: 'nas', id: server, key: null, state, ...(provider && { provider, isAssumed: true }) }
}

/** Everything that a guest needs to work, each with its state. */
export function dependenciesOf(guest: TopologyGuest, topology: Topology): Dependency[] {
  const node = topology.nodes.get(guest.node)
  const resources = resourcesOf(guest.config ?? {}).flatMap((resource): Dependency[] => {
    const storage = topology.storages.find(
      ({ storage: id, path = `/mnt/pve/${id}` }) => id === resource.id || `${resource.id}/`.startsWith(`${path}/`),
    )
    const state = topology.storageStates.get(`${guest.node}/${storage?.storage ?? resource.id}`) ?? 'unknown'
    const server = resource.kind === 'media' ? undefined : storage?.server
    return [{ ...resource, state }, ...(server ? [{ ...nasOf(server, state, topology), key: resource.key }] : [])]
  })
  const network = addressedCardsOf(guest.config).flatMap((card) => [
    ...cardDependencies(card, node),
    ...card.ip.flatMap(({ gateway }) =>
      gateway ? [{ ...serviceAt('gateway', gateway, topology), key: card.key }] : [],
    ),
  ])
  return [
    { kind: 'node', id: guest.node, key: null, state: node?.state ?? 'unknown' },
    ...resources,
    ...network,
    ...(nameserversOf(guest, topology) ?? []).map((address) => serviceAt('dns', address, topology)),
    ...assumedServicesOf(guest, topology),
  ]
}

const indexOfDependents = memoizeByObject((topology: Topology) => {
  const links = topology.guests.flatMap((guest) => {
    const all = guest.state === 'ok' ? dependenciesOf(guest, topology) : []
    const hasSpare = ({ kind, provider }: Dependency) =>
      kind === 'dns' &&
      all.some((other) => other.kind === kind && other.provider !== provider && other.state !== 'failed')
    const needed = all.filter((link) => link.provider && link.provider !== guest && !hasSpare(link))
    const byService = Map.groupBy(needed, ({ kind, provider }) => `${provider?.vmid} ${kind}`)
    return [...byService].map(([key, same]) => ({ key, guest, isAssumed: same.every(({ isAssumed }) => isAssumed) }))
  })
  return Map.groupBy(links, ({ key }) => key)
})

/** The running guests that have to do without a service while this guest is off. A second DNS server takes over. */
export const dependentsOf = (
  vmid: number,
  service: GuestService,
  topology: Topology,
): readonly { guest: TopologyGuest; isAssumed: boolean }[] =>
  indexOfDependents(topology).get(`${vmid} ${service}`) ?? []

/**
 * The guest that should have resolved a page's name, if it is down. Behind a forwarder, as in Docker or a router, Steward
 * does not know which server answers it, so that of the page's guest counts too.
 */
export const failedResolverOf = (
  resolvers: readonly string[],
  guest: TopologyGuest | undefined,
  topology: Topology,
): Dependency | undefined =>
  [...resolvers, ...((guest && nameserversOf(guest, topology)) ?? [])]
    .map((address) => serviceAt('dns', address, topology))
    .find(({ state }) => state === 'failed')

/** The guest that has to start before this one can: itself, unless its disks are on a NAS guest that is off too. */
export function firstToStart(guest: TopologyGuest, topology: Topology, seen: readonly number[] = []): TopologyGuest {
  const path = [...seen, guest.vmid]
  const nas = dependenciesOf(guest, topology).find(({ kind, state }) => kind === 'nas' && state === 'failed')?.provider
  return nas && !path.includes(nas.vmid) ? firstToStart(nas, topology, path) : guest
}
