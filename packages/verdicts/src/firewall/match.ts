import { parseAddressRange, rangeContains } from '@steward/pve-format'
import { entriesOf, type FirewallEntry } from './config.ts'
import { expandMacro } from './macros.ts'
import { familyOf, familyOfConnection, type Connection } from './model.ts'
import { faultOf, parseReference, resolveReference, type Namespaces } from './references.ts'

/** null: not known. */
export type Match = boolean | null

export const anyOf = (matches: readonly Match[]): Match => matches.includes(true) || (matches.includes(null) && null)
export const allOf = (matches: readonly Match[]): Match => !matches.includes(false) && (!matches.includes(null) || null)

export type MatchContext = Namespaces & {
  connection: Connection
  isNftables: boolean
  skipsBrokenRules: boolean
  /** null if it is not known. */
  localNetwork: string | null
  /** What PVE adds to the IP set `management`: one list for each version that the node may have. */
  addedToManagement: readonly (readonly string[])[]
  /** The names of the interface that the packet passes. */
  iface: readonly string[] | null
}

export function matchRange(range: string, address: string | null, { connection }: MatchContext): Match {
  if (!parseAddressRange(range)) return null
  if (familyOf(range) !== familyOfConnection(connection)) return false
  return address === null ? range.endsWith('/0') || null : rangeContains(range, address)
}

function rangeOf(text: string, names: Namespaces): string {
  const reference = parseReference(text)
  const resolved = reference && resolveReference(reference, names)
  return resolved && typeof resolved === 'object' ? (resolved.entry.cidr ?? '') : text
}

/** With iptables the narrowest entry decides; with nftables any exception does. */
export function matchSet(entries: readonly FirewallEntry[], address: string | null, context: MatchContext): Match {
  const hits = entries
    .filter((entry) => !faultOf(entry, context))
    .map(({ cidr = '', nomatch }) => {
      const range = rangeOf(cidr, context)
      return {
        prefix: Number(range.split('/')[1] ?? 128),
        isException: nomatch === '1',
        match: matchRange(range, address, context),
      }
    })
    .filter(({ match }) => match !== false)
  if (hits.every(({ isException }) => isException)) return false
  if (!hits.some(({ isException }) => isException)) return anyOf(hits.map(({ match }) => match))
  if (hits.some(({ match }) => match === null)) return null
  return !context.isNftables && !hits.toSorted((a, b) => a.prefix - b.prefix).at(-1)?.isException
}

export function matchDatacenterSet(name: string, address: string | null, context: MatchContext): Match {
  const entries = entriesOf(context.datacenter, `ipset/${name}`)
  const variants: MatchContext['addedToManagement'] = name === 'management' ? context.addedToManagement : [[]]
  const [first = null, ...others] = variants.map((added) =>
    matchSet([...entries, ...added.map((cidr) => ({ cidr }))], address, { ...context, guest: null }),
  )
  return others.every((other) => other === first) ? first : null
}

function matchAddress(text: string | undefined, address: string | null, context: MatchContext): Match {
  if (text === undefined) return true
  const reference = parseReference(text)
  if (reference?.section !== 'ipset')
    return anyOf(text.split(',').map((item) => matchRange(rangeOf(item, context), address, context)))
  const resolved = resolveReference(reference, context)
  if (typeof resolved === 'string') return null
  return resolved.owner === 'guest'
    ? matchSet(entriesOf(context.guest ?? null, `ipset/${reference.name}`), address, context)
    : matchDatacenterSet(reference.name, address, context)
}

/** The common names of /etc/services. A rule with another name gives "not known". */
export const servicePorts: ReadonlyMap<string, number> = new Map(
  Object.entries({
    ftp: 21,
    ssh: 22,
    telnet: 23,
    smtp: 25,
    domain: 53,
    bootps: 67,
    bootpc: 68,
    http: 80,
    pop3: 110,
    sunrpc: 111,
    ntp: 123,
    imap2: 143,
    snmp: 161,
    ldap: 389,
    https: 443,
    'microsoft-ds': 445,
    submission: 587,
    ldaps: 636,
    rsync: 873,
    imaps: 993,
    pop3s: 995,
    openvpn: 1194,
    nfs: 2049,
    mysql: 3306,
    nut: 3493,
    mdns: 5353,
    postgresql: 5432,
    redis: 6379,
    'http-alt': 8080,
  }),
)

/** Without `port`, the sender picks one from the range that Linux, Windows and macOS use. */
export function matchPorts(list: string | undefined, port: number | undefined): Match {
  if (list === undefined) return true
  const [lowest, highest] = port === undefined ? [32_768, 65_535] : [port, port]
  return anyOf(
    list.split(',').map((item) => {
      const [first = Number.NaN, last = first] = item.split(':').map((end) => servicePorts.get(end) ?? Number(end))
      if (last < lowest || first > highest) return false
      return (first <= lowest && highest <= last) || null
    }),
  )
}

const protocolNames: Readonly<Record<string, string>> = {
  1: 'icmp',
  6: 'tcp',
  17: 'udp',
  58: 'icmpv6',
  'ipv6-icmp': 'icmpv6',
}
export const protocolName = (proto: string): string => protocolNames[proto] ?? proto

export const icmpTypes = { echo: { 4: 8, 6: 128 }, neighborSolicitation: 135 } as const

function matchService({ proto, dport, sport, ...rule }: FirewallEntry, connection: Connection): Match {
  if (proto === undefined || proto === 'ip') return true
  const family = familyOfConnection(connection)
  const { protocol, port, sourcePort } = connection
  if (protocolName(proto) !== (protocol === 'icmp' && family === 6 ? 'icmpv6' : protocol)) return false
  if (protocol !== 'icmp') return allOf([matchPorts(dport, port), matchPorts(sport, sourcePort)])
  const type = rule['icmp-type'] ?? dport ?? 'any'
  if (/^\d/.test(type)) return matchPorts(type, port)
  return type === 'any' || (port === icmpTypes.echo[family] ? type === 'echo-request' : /^neighbou?r-sol/.test(type))
}

function matchMacro(rule: FirewallEntry, connection: Connection): Match {
  if (rule.macro === undefined) return matchService(rule, connection)
  if (rule.macro === 'DHCPv6' && familyOfConnection(connection) === 4) return false
  const services = expandMacro(rule.macro)
  return services && anyOf(services.map((service) => matchService({ ...rule, ...service }, connection)))
}

export type Condition = 'port' | 'source' | 'destination' | 'interface'

/** Whether a rule applies to the packet; if not, or if that is not known, also because of which condition. */
export function matchRule(rule: FirewallEntry, context: MatchContext): { match: Match; condition?: Condition } {
  const { connection, iface } = context
  const port = matchMacro(rule, connection)
  if (port === false) return { match: false, condition: 'port' }
  const conditions: [Condition, Match][] = [
    ['port', port],
    ['source', matchAddress(rule.source, connection.from.address, context)],
    ['destination', matchAddress(rule.dest, connection.to.address, context)],
    ['interface', rule.iface === undefined || (iface?.includes(rule.iface) ?? null)],
  ]
  const match = allOf(conditions.map(([, result]) => result))
  const condition = conditions.find(([, result]) => result === match)?.[0]
  return match || !condition ? { match } : { match, condition }
}
