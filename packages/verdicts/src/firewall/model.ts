import {
  isPveTrue,
  parseAddressRange,
  parseNetworks,
  parseProperty,
  rangeContains,
  type ConfigValues,
} from '@steward/pve-format'
import type { FirewallConfig } from './config.ts'

export type FirewallNode = {
  name: string
  /** The address that its name resolves to, which decides its local network. */
  address: string | null
  /** All addresses of its name. With nftables, each of them adds a local network. */
  nameAddresses?: readonly string[]
  /** One item per address. `names`: the interface's name and alternative names. */
  interfaces: readonly { names: readonly string[]; cidr: string; hasGateway: boolean }[]
  /** Its corosync addresses by link number; null for a name that could not be resolved. */
  links: Readonly<Record<string, string | null>>
  /**
   * Its proxmox-firewall is older than 1.2.0: the IP set `management` then replaces the local network, and the alias
   * `local_network` is ignored. null: the version could not be read. Only read for nodes that use nftables.
   */
  hasOldNftables?: boolean | null
  /** Its proxmox-firewall is 1.2.3 or newer, and skips just the rule whose alias or IP set is missing. */
  skipsBrokenRules?: boolean
}

/** `addresses`: the static ones of a container, or those from a VM's cloud-init settings. */
export type FirewallCard = { key: string; isOn: boolean; isDisconnected?: true; addresses: readonly string[] }

export type FirewallGuest = {
  vmid: number
  name: string
  kind: 'qemu' | 'lxc'
  node: string
  addresses: readonly string[]
  /** null: its configuration is not known. */
  cards: readonly FirewallCard[] | null
}

export type FirewallModel = {
  nodes: readonly FirewallNode[]
  guests: readonly FirewallGuest[]
  /** By scope. One that is null or missing could not be read. */
  configs: Readonly<Record<string, FirewallConfig | null>>
}

/** One end of a connection. `scope` is that of its node or guest; null for a host outside of the cluster. */
export type Endpoint = { address: string | null; scope: string | null }

/** The first packet of a new connection. For ICMP, `port` is the type. Without `sourcePort`, the sender picks one. */
export type Connection = {
  from: Endpoint
  to: Endpoint
  protocol: 'tcp' | 'udp' | 'icmp'
  port: number
  sourcePort?: number
}

export const familyOf = (address: string | null): 4 | 6 | null =>
  address === null ? null : address.includes(':') ? 6 : 4

export const familyOfConnection = ({ from, to }: Pick<Connection, 'from' | 'to'>): 4 | 6 =>
  familyOf(from.address) ?? familyOf(to.address) ?? 4

export const withoutPrefix = (cidr: string): string => cidr.replace(/\/.*/, '')

export const cardsOf = (config: ConfigValues): FirewallCard[] =>
  parseNetworks(config).map(({ key, options }) => {
    const { ip, ip6 } = { ...parseProperty(config[`ipconfig${key.slice(3)}`] ?? '').options, ...options }
    const addresses = [ip ?? '', ip6 ?? ''].map(withoutPrefix).filter(parseAddressRange)
    return {
      key,
      isOn: isPveTrue(options['firewall']),
      addresses,
      ...(isPveTrue(options['link_down']) && { isDisconnected: true }),
    }
  })

type Hosts = Pick<FirewallModel, 'nodes' | 'guests'>

export const findNode = ({ nodes }: Hosts, scope: string | null): FirewallNode | undefined =>
  nodes.find(({ name }) => scope === `node/${name}`)

export const findGuest = ({ guests }: Hosts, scope: string | null): FirewallGuest | undefined =>
  guests.find(({ vmid }) => scope === `guest/${vmid}`)

const addressesOfNode = ({ address, interfaces }: FirewallNode): string[] => [
  ...new Set([...(address === null ? [] : [address]), ...interfaces.map(({ cidr }) => withoutPrefix(cidr))]),
]

export function addressesOf(hosts: Hosts, scope: string): readonly string[] {
  const node = findNode(hosts, scope)
  return node ? addressesOfNode(node) : (findGuest(hosts, scope)?.addresses ?? [])
}

/** The node or guest that has an address. */
export function endpointAt({ nodes, guests }: Hosts, address: string | null): Endpoint {
  const isIt = (own: string) =>
    address !== null && (own === address || (own.includes(':') && rangeContains(own, address)))
  const node = nodes.find((candidate) => addressesOfNode(candidate).some(isIt))
  const guest = node ? undefined : guests.find(({ addresses }) => addresses.some(isIt))
  return { address, scope: node ? `node/${node.name}` : guest ? `guest/${guest.vmid}` : null }
}

/** The interface through which a node reaches an address. */
export const routeTo = ({ interfaces }: FirewallNode, peer: string): FirewallNode['interfaces'][number] | undefined =>
  interfaces.find(({ cidr }) => rangeContains(cidr, peer)) ??
  interfaces.find(({ cidr, hasGateway }) => hasGateway && familyOf(cidr) === familyOf(peer))

/** A node or guest with the address that it uses towards a peer. */
export function endpointOf(hosts: Hosts, scope: string, peer: string | null): Endpoint {
  const node = findNode(hosts, scope)
  const route = node && peer !== null ? routeTo(node, peer) : undefined
  if (route) return { scope, address: withoutPrefix(route.cidr) }
  const own = addressesOf(hosts, scope).filter((address) => peer === null || familyOf(address) === familyOf(peer))
  // Guests report no prefix lengths, so the usual ones decide which of several addresses is nearest.
  const nearest = own.find((address) => rangeContains(`${address}/${familyOf(address) === 4 ? 24 : 64}`, peer ?? ''))
  return { scope, address: nearest ?? own[0] ?? null }
}

export const withConfig = (model: FirewallModel, scope: string, config: FirewallConfig): FirewallModel => ({
  ...model,
  configs: { ...model.configs, [scope]: config },
})
