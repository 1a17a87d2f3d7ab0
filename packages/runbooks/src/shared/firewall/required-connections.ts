import { isPrivateAddress, rangeContains } from '@steward/pve-format'
import {
  endpointAt,
  endpointOf,
  familyOf,
  type Connection,
  type Endpoint,
  type FirewallNode,
} from '@steward/verdicts/firewall'
import type { ClientAccess, FirewallHosts, PveReader } from '../../pve-reader.ts'
import { nullIfUnreadable } from '../../reader/errors.ts'
import { readCephLinks } from './ceph-links.ts'
import { findUnlocatedGuests, mayBeGuest } from './unlocated-guests.ts'

export type Purpose =
  | 'corosync'
  | 'steward'
  | 'browser'
  | 'console'
  | 'nodes'
  | 'migration'
  | 'ssh'
  | 'outbound'
  | 'storage'
  | 'page'

/** A connection that something depends on. `name` is that of its node, guest or storage. */
export type RequiredConnection = Connection & {
  purpose: Purpose
  name: string
  /** Its destination may be this guest, or another host. */
  isAssumed?: true
  /** Running guests, or the cluster's own Ceph, hang without it. */
  carriesDisks?: boolean
  isCeph?: boolean
  /** The way back of a connection that is already open. */
  isReply?: true
}

const tcp = (purpose: Purpose, name: string, from: Endpoint, to: Endpoint, port: number): RequiredConnection => ({
  purpose,
  name,
  from,
  to,
  protocol: 'tcp',
  port,
})

const mainOf = ({ name, address }: FirewallNode): Endpoint => ({ scope: `node/${name}`, address })

/** Steward and the user's browser as senders. */
export function clientEndpoints(
  hosts: FirewallHosts,
  { routes, browser }: ClientAccess,
  { vmid, node }: PveReader['self'],
): Record<'steward' | 'browser', Endpoint> {
  const address = routes.find(({ source }) => source !== null)?.source ?? null
  const scope = vmid === null ? node && `node/${node}` : `guest/${vmid}`
  const steward =
    scope === null ? endpointAt(hosts, address) : address === null ? endpointOf(hosts, scope, null) : { scope, address }
  return { steward, browser: browser === 'local' ? steward : endpointAt(hosts, browser) }
}

function clientConnections(hosts: FirewallHosts, access: ClientAccess, self: PveReader['self']): RequiredConnection[] {
  const { steward, browser } = clientEndpoints(hosts, access, self)
  const toNodes = hosts.nodes.flatMap((node) => {
    const main = mainOf(node)
    const ofSteward = access.routes
      .filter((route) => route.node === node.name)
      .map(
        ({ source, target }) =>
          [
            'steward',
            { ...steward, address: source ?? steward.address },
            { ...main, address: target ?? main.address },
          ] as const,
      )
    const to =
      familyOf(browser.address) === familyOf(main.address)
        ? main
        : endpointOf(hosts, `node/${node.name}`, browser.address)
    // From the internet, or by the other IP version, the browser has another address towards the node, if any.
    const isDirect = to.address !== null && (!isPrivateAddress(to.address) || !isPublicIpv4(browser.address))
    const ofBrowser = ['browser', isDirect ? browser : { ...browser, address: null }, isDirect ? to : main] as const
    return [...ofSteward, ofBrowser].flatMap(([purpose, from, target]) => [
      tcp(purpose, node.name, from, target, 8006),
      tcp('ssh', node.name, from, target, 22),
    ])
  })
  const toConsole = (from: Endpoint, to: Endpoint, port: number) =>
    tcp(
      'console',
      'Steward',
      from,
      to.scope === null || familyOf(from.address) === familyOf(to.address)
        ? to
        : endpointOf(hosts, to.scope, from.address),
      port,
    )
  const proxies = access.proxies.map((proxy) => (proxy === 'local' ? steward : endpointAt(hosts, proxy)))
  return proxies.length === 0
    ? [...toNodes, toConsole(browser, steward, access.port)]
    : [
        ...toNodes,
        ...proxies.flatMap((proxy) => [toConsole(browser, proxy, 443), toConsole(proxy, steward, access.port)]),
      ]
}

/** 100.64.0.0/10 is that of VPNs such as Tailscale. */
const isPublicIpv4 = (address: string | null): boolean =>
  address !== null && familyOf(address) === 4 && !isPrivateAddress(address) && !rangeContains('100.64.0.0/10', address)

const clusterConnections = (hosts: FirewallHosts): RequiredConnection[] =>
  hosts.nodes.flatMap((sender) =>
    hosts.nodes
      .filter((receiver) => receiver !== sender)
      .flatMap((receiver) => [
        ...Object.entries(sender.links).map(([link, address]): RequiredConnection => ({
          purpose: 'corosync',
          name: receiver.name,
          from: { ...mainOf(sender), address },
          to: { ...mainOf(receiver), address: receiver.links[link] ?? null },
          protocol: 'udp',
          port: 5405 + Number(link),
          sourcePort: 5405 + Number(link),
        })),
        tcp('nodes', receiver.name, mainOf(sender), mainOf(receiver), 8006),
        tcp('migration', receiver.name, mainOf(sender), mainOf(receiver), 22),
      ]),
  )

const outboundPorts = [
  ['udp', 53],
  ['udp', 123],
  ['tcp', 80],
  ['tcp', 443],
] as const

/** DNS, time and updates. Their servers are not known. */
const outboundConnections = (name: string, from: Endpoint): RequiredConnection[] =>
  outboundPorts.map(([protocol, port]) => ({
    purpose: 'outbound',
    name,
    from,
    to: { scope: null, address: null },
    protocol,
    port,
  }))

type Server = {
  purpose: Purpose
  name: string
  host: string
  ports: readonly number[]
  nodes?: readonly string[] | undefined
  ceph?: 'own' | 'external'
}

export const cephMonitorPorts = [3300, 6789]
const cephPorts = [...cephMonitorPorts, 6800]
/** The ends of the range from which Ceph's other daemons pick their ports. */
export const cephDaemonPorts = [6800, 7300]
/** Linux's default range for the near end of a connection. */
export const clientPorts = [32_768, 60_999]
const storagePorts: Readonly<Record<string, readonly number[]>> = {
  nfs: [2049],
  cifs: [445],
  pbs: [8007],
  iscsi: [3260],
  iscsidirect: [3260],
  zfs: [3260, 22],
  esxi: [443],
  glusterfs: [24_007],
  rbd: cephPorts,
  cephfs: cephPorts,
}

/** `host`, `host:port` or `[address]:port`. */
function splitHost(text: string, usual: readonly number[]): Pick<Server, 'host' | 'ports'> {
  const [, bracketed, plain, port] = /^(?:\[(.+)\]|([^:]+))(?::(\d+))?(?:\/\d+)?$/.exec(text) ?? []
  return {
    host: bracketed ?? plain ?? text,
    ports: port === undefined || usual.includes(Number(port)) ? usual : [Number(port)],
  }
}

/** Only a node that has Ceph installed can list its monitors. */
async function readMonitors(pve: PveReader, nodes: FirewallHosts['nodes']) {
  for (const { name } of nodes.filter(({ isOnline }) => isOnline)) {
    const monitors = await pve.get('/nodes/{node}/ceph/mon', { node: name }).catch(nullIfUnreadable)
    if (monitors) return monitors
  }
  return null
}

async function readServers(pve: PveReader, { nodes }: FirewallHosts): Promise<Server[]> {
  const qdevice = nodes.length > 1 ? await pve.cluster.qdevice().catch(nullIfUnreadable) : null
  const servers: Server[] = qdevice
    ? [{ purpose: 'corosync', name: 'QDevice', ...splitHost(qdevice.host, [5403]) }]
    : []
  for (const row of await pve.get('/storage')) {
    const [server, port, only] = [row['server'] ?? row['portal'] ?? row['monhost'], Number(row['port']), row['nodes']]
    const ports = storagePorts[row.type]
    if (!ports || Number(row['disable']) === 1) continue
    const monitors = typeof server === 'string' ? null : await readMonitors(pve, nodes)
    const hosts =
      typeof server === 'string'
        ? server.split(/[\s,;]+/)
        : (monitors?.flatMap(({ addr }) => (typeof addr === 'string' ? addr : [])) ??
          nodes.flatMap(({ address }) => address ?? []))
    for (const host of hosts)
      servers.push({
        purpose: 'storage',
        name: row.storage,
        ...splitHost(host, port ? [port] : ports),
        ...(ports === cephPorts && { ceph: typeof server === 'string' ? ('external' as const) : ('own' as const) }),
        nodes: typeof only === 'string' ? only.split(',') : undefined,
      })
  }
  return servers
}

async function readServerConnections(
  pve: PveReader,
  hosts: FirewallHosts,
  scope: string,
): Promise<RequiredConnection[]> {
  const servers = await readServers(pve, hosts)
  const all: RequiredConnection[] = []
  for (const { purpose, name, host, ports, nodes, ceph } of servers) {
    const to = endpointAt(hosts, await pve.firewall.resolve(host))
    const users = purpose === 'storage' ? await pve.firewall.nodesUsing(name) : []
    for (const node of hosts.nodes.filter((candidate) => nodes?.includes(candidate.name) ?? true)) {
      const from = endpointOf(hosts, `node/${node.name}`, to.address)
      const traits = { carriesDisks: ceph === 'own' || users.includes(node.name), isCeph: ceph !== undefined }
      all.push(...ports.map((port) => ({ ...tcp(purpose, name, from, to, port), ...traits })))
    }
  }
  const own = servers.find(({ ceph }) => ceph === 'own')
  if (!own || scope.startsWith('guest/')) return all
  const links = await readCephLinks(pve, hosts)
  const traits = { carriesDisks: true, isCeph: true }
  const toDaemons = links.flatMap(({ from, to }) =>
    cephDaemonPorts.map((port) => ({ ...tcp('storage', own.name, from, to, port), ...traits })),
  )
  const isToMonitor = ({ name, port }: RequiredConnection) => name === own.name && cephMonitorPorts.includes(port)
  return [...all, ...toDaemons, ...[...toDaemons, ...all.filter(isToMonitor)].flatMap(repliesOf)]
}

const repliesOf = (request: RequiredConnection): RequiredConnection[] =>
  clientPorts.map((port) => ({
    ...request,
    from: request.to,
    to: request.from,
    sourcePort: request.port,
    port,
    isReply: true,
  }))

/** Each page makes the plan read its guest's firewall. */
const maxPages = 20

/** All connections that a change of this scope could cut. */
export async function readRequiredConnections(
  pve: PveReader,
  hosts: FirewallHosts,
  scope: string,
): Promise<RequiredConnection[]> {
  const access = await pve.firewall.access()
  const all = [...clusterConnections(hosts), ...clientConnections(hosts, access, pve.self)]
  all.push(...(await readServerConnections(pve, hosts, scope)))
  const { browser } = clientEndpoints(hosts, access, pve.self)
  const changed = hosts.guests.find(({ vmid }) => scope === `guest/${vmid}`)
  all.push(...hosts.nodes.flatMap((node) => outboundConnections(node.name, mainOf(node))))
  if (changed)
    all.push(
      tcp('ssh', changed.name, browser, endpointOf(hosts, scope, browser.address), 22),
      ...outboundConnections(changed.name, endpointOf(hosts, scope, null)),
    )
  for (const { name, webPage } of (changed ? [changed] : hosts.guests)
    .filter((guest) => guest.webPage)
    .slice(0, maxPages)) {
    const [, secure, authority = ''] = /^http(s?):\/\/([^/?#]+)/.exec(webPage ?? '') ?? []
    const {
      host,
      ports: [port = 80],
    } = splitHost(authority, [secure ? 443 : 80])
    const to = endpointAt(hosts, await pve.firewall.resolve(host))
    all.push(
      tcp(
        'page',
        name,
        familyOf(to.address) === familyOf(browser.address) ? browser : { ...browser, address: null },
        to,
        port,
      ),
    )
  }
  const unowned = all.filter(({ to }) => mayBeGuest(hosts, to))
  for (const guest of await findUnlocatedGuests(pve, hosts, scope))
    all.push(...unowned.map((other) => ({ ...other, to: { ...other.to, scope: guest }, isAssumed: true as const })))
  // A node's options also decide about its guests, and the datacenter's about everything.
  const isAffected = (end: Endpoint) =>
    end.scope !== null &&
    (scope === 'datacenter' ||
      end.scope === scope ||
      hosts.guests.some(({ vmid, node }) => scope === `node/${node}` && end.scope === `guest/${vmid}`))
  return all.filter(({ from, to }) => from.scope !== to.scope && (isAffected(from) || isAffected(to)))
}
