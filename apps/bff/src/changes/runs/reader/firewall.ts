import { isIP } from 'node:net'
import type { GuestRow, NodeRow } from '@steward/contracts'
import { isLoopback, addressesInHostsFile, parseDisks } from '@steward/pve-format'
import type { ExternalClient, FirewallHosts, FirewallReader } from '@steward/runbooks'
import { cardsOf, parseScope } from '@steward/verdicts/firewall'
import { firewallReadingOf } from '../../../pve/readers/sources/firewall.ts'
import { connects } from '../../../pve/readers/sources/node-views.ts'
import { onLinkSourceOf, resolveHost, routedSourceOf } from '../../../runtime/local-network.ts'
import { auditorApi, nullIfCallFails, type ReaderContext } from './reader-context.ts'

function clientAddressOf(text: string): string | null {
  const address = text.replace(/^::ffff:(?=\d+\.)|\/(32|128)$/, '')
  return address === 'loopback' || isLoopback(address) ? 'local' : isIP(address) ? address : null
}

/** A link may be given by a name, which the node resolves. */
export const linksOf = (
  member: object,
  node: Pick<NodeRow, 'name' | 'address'>,
  hostsFile: string,
): Record<string, string | null> =>
  Object.fromEntries(
    Object.entries(member).flatMap(([key, host]: [string, unknown]) => {
      const link = /^ring(\d)_addr$/.exec(key)?.[1]
      if (link === undefined || typeof host !== 'string') return []
      const address = isIP(host) ? host : addressesInHostsFile(hostsFile, host)[0]
      return [[link, address ?? (host === node.name ? node.address : null)]]
    }),
  )

/** `requestAddress` is that of the request that has planned or started the run. */
export function firewallReader(
  context: ReaderContext,
  outside: ExternalClient,
  requestAddress: string,
): FirewallReader {
  const { cluster, clusterView } = context
  const inputs = () => clusterView().poller.gathered().inputs
  const endpoints = () => (cluster.record?.endpoints ?? []).filter(({ removedAt }) => removedAt === undefined)

  async function toNode({ name, address, state }: NodeRow): Promise<FirewallHosts['nodes'][number]> {
    const isOnline = state !== 'offline'
    const rows =
      inputs().nodeNetwork.read.get(name)?.value.interfaces ??
      (isOnline ? (await auditorApi(context).call('nodeNetwork', { node: name }).catch(nullIfCallFails))?.data : null)
    const interfaces = (rows ?? []).flatMap(({ iface, altnames, cidr, cidr6, gateway, gateway6 }) => {
      const names = [iface, ...(Array.isArray(altnames) ? altnames.map(String) : [])]
      return [
        ...(cidr ? [{ names, cidr, hasGateway: Boolean(gateway) }] : []),
        ...(cidr6 ? [{ names, cidr: cidr6, hasGateway: Boolean(gateway6) }] : []),
      ]
    })
    const member = clusterView()
      .poller.readings()
      .configNodes?.find(({ node }) => node === name)
    const hosts = inputs().nodeHosts.read.get(name)?.value.data ?? ''
    const links = linksOf(member ?? { ring0_addr: address }, { name, address }, hosts)
    const nameAddresses = addressesInHostsFile(hosts, name)
    return { name, address: address ?? Object.values(links)[0] ?? null, nameAddresses, isOnline, interfaces, links }
  }

  function toGuest({
    id,
    vmid,
    name,
    kind,
    node,
    state,
    addresses,
    webPage,
  }: GuestRow): FirewallHosts['guests'][number] {
    const config = inputs().guestConfigs.read.get(id)?.value.values
    const cards = config ? cardsOf(config) : null
    const all = [...addresses.map(({ text }) => text), ...(cards?.flatMap((card) => card.addresses) ?? [])]
    return {
      vmid,
      name: name ?? id,
      kind,
      node,
      cards,
      addresses: [...new Set(all)],
      webPage: state === 'running' ? webPage : null,
    }
  }

  return {
    async hosts() {
      const { nodes, guests } = (await context.unread()) ?? context.clusterState()
      const { row } = clusterView().view.access
      const members = [...nodes.values()].flatMap((node) => (node.ghost ? [] : (row.nodes(node) ?? [])))
      const visible = [...guests.values()].flatMap((guest) => row.guests(guest) ?? [])
      const listed = members.map(async (node) =>
        context.may(`/nodes/${node.name}`, 'Sys.Audit')
          ? toNode(node)
          : { name: node.name, address: node.address, isOnline: node.state !== 'offline', interfaces: [], links: {} },
      )
      return {
        nodes: (await Promise.all(listed)).toSorted((a, b) => a.name.localeCompare(b.name)),
        // A stopped copy often has the address of a running guest.
        guests: visible.toSorted((a, b) => Number(b.state === 'running') - Number(a.state === 'running')).map(toGuest),
      }
    },
    async nodesUsing(storage) {
      const { guests, storages } = (await context.unread()) ?? context.clusterState()
      const users = [...guests.values()].filter(({ id, node, state, template }) => {
        if (template || state === 'stopped') return false
        const config = inputs().guestConfigs.read.get(id)?.value.values
        return config
          ? parseDisks(config).some(
              ({ key, volume, role }) =>
                role !== 'cdrom' && !key.startsWith('unused') && volume.startsWith(`${storage}:`),
            )
          : storages.get(`${node}/${storage}`)?.content.some((type) => type === 'images' || type === 'rootdir')
      })
      return [...new Set(users.map(({ node }) => node))]
    },
    async access() {
      const { port, proxies, sourceAddress, isInContainer } = await outside.server()
      const routes = endpoints().map(async ({ node, host }) => {
        const resolved = await resolveHost(host)
        const target = resolved === null || isLoopback(resolved) ? null : resolved
        const source =
          sourceAddress ?? (target && (isInContainer ? onLinkSourceOf(target) : await routedSourceOf(target)))
        // An endpoint without a name, such as a load balancer, may lead to any node.
        return node
          ? [{ node, source, target }]
          : [...context.clusterState().nodes.keys()].map((name) => ({ node: name, source, target: null }))
      })
      return {
        routes: (await Promise.all(routes)).flat(),
        browser: clientAddressOf(requestAddress),
        port,
        proxies: proxies.map(clientAddressOf),
      }
    },
    resolve: (host) => outside.resolve(host),
    async polled(scope) {
      const { round, target } = firewallReadingOf(scope)
      const { level, id } = parseScope(scope)
      const maySee = level === 'guest' || context.may(level === 'node' ? `/nodes/${id}` : '/', 'Sys.Audit')
      return (maySee && inputs()[round].read.get(target)?.value.config) || null
    },
    async track(scope) {
      const { poller } = clusterView()
      const { trackedFirewalls } = poller.gathered()
      const withinMs = trackedFirewalls.has(scope) ? 3000 : 0
      trackedFirewalls.add(scope)
      await poller.readNow?.([{ ...firewallReadingOf(scope), withinMs }])
    },
    connectableNodes: async () =>
      (
        await Promise.all(
          endpoints().map(async (endpoint) => (endpoint.node && (await connects(endpoint)) ? [endpoint.node] : [])),
        )
      ).flat(),
  }
}
