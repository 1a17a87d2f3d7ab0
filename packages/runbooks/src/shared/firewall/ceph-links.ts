import { rangeContains } from '@steward/pve-format'
import { endpointOf, withoutPrefix, type Connection, type FirewallNode } from '@steward/verdicts/firewall'
import type { FirewallHosts, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'

function networksIn(config: string, kind: 'public' | 'cluster'): string[] {
  const value = new RegExp(String.raw`^\s*${kind}[ _-]network\s*=([^#;\n]*)`, 'm').exec(config)?.[1] ?? ''
  return value.split(/[\s,]+/).filter(Boolean)
}

const addressesIn = ({ interfaces }: FirewallNode, networks: readonly string[]): string[] =>
  interfaces
    .map(({ cidr }) => withoutPrefix(cidr))
    .filter((address) => networks.some((network) => rangeContains(network, address)))

/**
 * Who connects to the OSDs, managers and metadata servers of the cluster's own Ceph: all nodes in the public network,
 * and other OSDs in the cluster network. An address is null if it is not known.
 */
export async function readCephLinks(pve: PveReader, hosts: FirewallHosts): Promise<Pick<Connection, 'from' | 'to'>[]> {
  const daemons = await pve.safety.cephDaemons()
  const mayRun = (name: string, ...kinds: string[]) =>
    daemons?.some(({ kind, node }) => kinds.includes(kind) && (node ?? name) === name) ?? true
  const servers = hosts.nodes.filter(({ name }) => mayRun(name, 'osd', 'mgr', 'mds'))
  const osdHosts = hosts.nodes.filter(({ name }) => mayRun(name, 'osd'))
  const asked = servers.find(({ isOnline }) => isOnline)
  const config =
    (asked && (await pve.get('/nodes/{node}/ceph/cfg/raw', { node: asked.name }).catch(nullIfUnreadable))) ?? ''
  const between = (senders: readonly FirewallNode[], receivers: readonly FirewallNode[], networks: readonly string[]) =>
    receivers.flatMap((receiver) => {
      const to = { scope: `node/${receiver.name}`, address: addressesIn(receiver, networks)[0] ?? null }
      return senders.map((sender) => {
        const scope = `node/${sender.name}`
        // A client outside of Ceph's networks reaches them through a router.
        const address = addressesIn(sender, networks)[0] ?? (to.address && endpointOf(hosts, scope, to.address).address)
        return { from: { scope, address }, to }
      })
    })
  const cluster = networksIn(config, 'cluster')
  return [
    ...between(hosts.nodes, servers, networksIn(config, 'public')),
    ...(cluster.length > 0 ? between(osdHosts, osdHosts, cluster) : []),
  ]
}
