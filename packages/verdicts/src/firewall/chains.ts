// The order of PVE's rules and built-in filters (pve-firewall: src/PVE/Firewall.pm).
import { rangeContains } from '@steward/pve-format'
import { entriesOf, isRuleOn, isSwitchOn, optionsOf, policyOf, usesNftables, type FirewallEntry } from './config.ts'
import {
  allOf,
  matchDatacenterSet,
  matchPorts,
  matchRange,
  matchRule,
  matchSet,
  type Condition,
  type Match,
  type MatchContext,
} from './match.ts'
import {
  addressesOf,
  familyOf,
  familyOfConnection,
  findGuest,
  findNode,
  routeTo,
  type Connection,
  type FirewallCard,
  type FirewallGuest,
  type FirewallModel,
  type FirewallNode,
} from './model.ts'
import { faultOf, parseReference } from './references.ts'

export type Direction = 'in' | 'out'

/** What decides about a packet. `via` is the rule that includes the security group of a rule. */
export type Decider = { scope: string } & (
  | { kind: 'rule'; position: number; via?: { scope: string; position: number } }
  | { kind: 'policy' | 'switch' | 'card-switch' | 'same-host' | 'unread' | 'which-card' | 'not-applied' }
  | { kind: 'blacklist' | 'management' | 'local-network' | 'corosync' | 'smb' | 'dhcp' | 'ip-filter' | 'ndp' }
)

/** One line of a chain. `action` is null where the outcome is not known. */
export type ChainItem = {
  by: Decider
  match: Match
  action: string | null
  condition?: Condition | 'off' | 'invalid'
  /** With nftables, this invalid rule keeps all rules from being loaded. */
  stopsLoading?: true
}

const item = (
  kind: Exclude<Decider['kind'], 'rule'>,
  scope: string,
  action: string | null,
  match: Match = true,
): ChainItem => ({
  by: { kind, scope },
  match,
  action,
})

function ruleItems(
  scope: string,
  rules: readonly FirewallEntry[],
  direction: Direction,
  context: MatchContext,
): ChainItem[] {
  return rules.flatMap((rule, position): ChainItem[] => {
    if (rule.type !== direction && rule.type !== 'group') return []
    const own = { by: { kind: 'rule', scope, position }, action: rule.action ?? null } as const
    if (!isRuleOn(rule)) return [{ ...own, match: false, condition: 'off' }]
    const fault = faultOf(rule, context)
    if (fault) {
      const isSkipped = context.skipsBrokenRules && 'missing' in fault && rule.type !== 'group'
      return [{ ...own, match: false, condition: 'invalid', ...(!isSkipped && { stopsLoading: true }) }]
    }
    const result = matchRule(rule, context)
    if (rule.type !== 'group' || result.match === false) return [{ ...own, ...result }]
    if (!context.datacenter) return [item('unread', 'datacenter', null, null)]
    const included = entriesOf(context.datacenter, `groups/${rule.action}`)
    return ruleItems(`group/${rule.action}`, included, direction, { ...context, guest: null }).map((inner) => ({
      ...result,
      ...inner,
      by: { ...inner.by, via: { scope, position } },
      match: allOf([inner.match, result.match]),
    }))
  })
}

function contextOn(model: FirewallModel, node: string, connection: Connection): MatchContext {
  const datacenter = model.configs['datacenter'] ?? null
  const {
    address = null,
    nameAddresses = [],
    interfaces = [],
    hasOldNftables = false,
    skipsBrokenRules = false,
  } = findNode(model, `node/${node}`) ?? {}
  const alias = entriesOf(datacenter, 'aliases').find(({ name }) => name?.toLowerCase() === 'local_network')
  const detected = interfaces.find(({ cidr }) => rangeContains(cidr, address ?? ''))
  const isNftables = usesNftables(model.configs[`node/${node}`] ?? null)
  const otherLocalNetworks = interfaces
    .map(({ cidr }) => cidr)
    .filter((cidr) => isNftables && nameAddresses.some((own) => rangeContains(cidr, own)))
  const networks = [detected?.cidr ?? '', ...otherLocalNetworks]
  const current = alias ? [alias.cidr ?? ''] : networks
  const old = entriesOf(datacenter, 'ipset').some(({ name }) => name === 'management') ? [] : networks
  const isOld = isNftables && hasOldNftables
  return {
    datacenter,
    connection,
    isNftables,
    skipsBrokenRules,
    localNetwork: (alias ?? detected)?.cidr ?? null,
    addedToManagement: isOld === null ? [old, current] : [isOld ? old : current],
    iface: null,
  }
}

const isTo = ({ protocol, port }: Connection, wanted: string, ports: string): Match =>
  protocol === wanted && matchPorts(ports, port)

const blacklistItems = (direction: Direction, context: MatchContext): ChainItem[] =>
  direction === 'in' && !context.isNftables
    ? [
        item(
          'blacklist',
          'datacenter',
          'DROP',
          matchDatacenterSet('blacklist', context.connection.from.address, context),
        ),
      ]
    : []

/** The nftables service may apply nothing while one rule is invalid, so an earlier state may still be in effect. */
const unappliedItems = (node: string, rules: readonly ChainItem[], { isNftables }: MatchContext): ChainItem[] =>
  isNftables && rules.some(({ stopsLoading }) => stopsLoading) ? [item('not-applied', `node/${node}`, null)] : []

/** PVE allows a link whatever its name resolves to. */
const isLinkAddress = (link: string | null | undefined, address: string | null): boolean =>
  link === address || rangeContains(link ?? '', address ?? '')

function isCorosync(model: FirewallModel, connection: Connection, direction: Direction): boolean {
  const { from, to, protocol, port, sourcePort } = connection
  const [sender, receiver] = [findNode(model, from.scope), findNode(model, to.scope)]
  return (
    protocol === 'udp' &&
    Object.entries(sender?.links ?? {}).some(([link, address]) => {
      if (!isLinkAddress(address, from.address) || !isLinkAddress(receiver?.links[link], to.address)) return false
      // Further links have no allowance. Both ends send from the link's port, so each packet counts as a reply.
      return (
        port === 5404 || port === 5405 || (direction === 'in' && sourcePort === port && port === 5405 + Number(link))
      )
    })
  )
}

function interfaceOf(model: FirewallModel, node: FirewallNode, own: string | null, peer: string | null) {
  // An address that PVE does not list belongs to a VPN or the like.
  if (own !== null && !addressesOf(model, `node/${node.name}`).some((address) => rangeContains(address, own)))
    return null
  return peer === null ? null : (routeTo(node, peer)?.names ?? null)
}

/**
 * A guest's firewall marks the packets that it lets out, and a node reads the same mark as "accepted by a group". If its
 * first group is for another interface, nothing has cleared the mark, so that rule admits the node's own guests.
 */
function withLeftoverMark(
  model: FirewallModel,
  node: string,
  rules: ChainItem[],
  { connection, iface }: MatchContext,
): ChainItem[] {
  const { scope: sender } = connection.from
  const guest = findGuest(model, sender)
  if (sender === null || guest?.node !== node || !isSwitchOn(sender, model.configs[sender] ?? null)) return rules
  const [first] = [`node/${node}`, 'datacenter'].flatMap((scope) =>
    entriesOf(model.configs[scope] ?? null, 'rules').flatMap((rule, position) =>
      rule.type === 'group' && isRuleOn(rule) ? { scope, position, only: rule.iface } : [],
    ),
  )
  if (first?.only === undefined || iface?.includes(first.only) !== false || !guest.cards?.some(({ isOn }) => isOn))
    return rules
  const match = guest.cards.every(({ isOn }) => isOn) || null
  return rules.map((line) =>
    line.by.kind === 'rule' && line.by.scope === first.scope && line.by.position === first.position
      ? { by: line.by, match, action: 'ACCEPT' }
      : line,
  )
}

export const adminPorts = '22,3128,5900:5999,8006'

export function nodeChain(
  model: FirewallModel,
  node: FirewallNode,
  direction: Direction,
  connection: Connection,
): ChainItem[] {
  const scope = `node/${node.name}`
  const config = model.configs[scope]
  if (!config) return [item('unread', scope, null)]
  if (!isSwitchOn(scope, config)) return [item('switch', scope, 'ACCEPT')]
  const [own, peer] = direction === 'in' ? [connection.to, connection.from] : [connection.from, connection.to]
  const context = {
    ...contextOn(model, node.name, connection),
    iface: interfaceOf(model, node, own.address, peer.address),
  }
  const rules = [
    ...ruleItems(scope, entriesOf(config, 'rules'), direction, context),
    ...(context.datacenter
      ? ruleItems('datacenter', entriesOf(context.datacenter, 'rules'), direction, context)
      : [item('unread', 'datacenter', null)]),
  ]
  const policy = item('policy', 'datacenter', policyOf(context.datacenter, direction))
  const management = (ports: string) =>
    item(
      'management',
      scope,
      'ACCEPT',
      isTo(connection, 'tcp', ports) && matchDatacenterSet('management', peer.address, context),
    )
  if (context.isNftables) {
    const first = [
      management(adminPorts),
      item('corosync', scope, 'ACCEPT', isTo(connection, 'udp', '5405:5412')),
      item(
        'smb',
        scope,
        'REJECT',
        isTo(connection, 'tcp', '135,139,445') || isTo(connection, 'udp', '135,137:139,445,1900'),
      ),
    ]
    return [...(direction === 'in' ? first : []), ...unappliedItems(node.name, rules, context), ...rules, policy]
  }
  return [
    ...blacklistItems(direction, context),
    ...(direction === 'in' ? withLeftoverMark(model, node.name, rules, context) : rules),
    direction === 'in'
      ? management(`${adminPorts},60000:60050`)
      : item(
          'local-network',
          scope,
          'ACCEPT',
          isTo(connection, 'tcp', adminPorts) && matchRange(context.localNetwork ?? '', peer.address, context),
        ),
    item('corosync', scope, 'ACCEPT', isCorosync(model, connection, direction)),
    policy,
  ]
}

/** Whether the IP filter keeps a guest from using its address. That also stops its replies to ARP and NDP. */
function isFiltered(guest: FirewallGuest, card: FirewallCard, direction: Direction, context: MatchContext): Match {
  const { connection, isNftables, datacenter } = context
  const { address } = direction === 'in' ? connection.to : connection.from
  const listed = context.guest?.[`ipset/ipfilter-${card.key}`]
  const hasOption = optionsOf(context.guest ?? null)['ipfilter'] === '1'
  if (!hasOption && (isNftables || !listed)) return false
  const isOutside = (entries: readonly FirewallEntry[]) => {
    const match = matchSet(entries, address, context)
    return match === null ? null : !match
  }
  const configured = guest.kind === 'lxc' ? card.addresses.map((cidr) => ({ cidr })) : []
  if (isNftables) return isOutside(listed ?? configured)
  const cannotSend = isOutside([...(listed ?? []), ...configured])
  if (familyOfConnection(connection) === 6) return cannotSend
  // PVE builds no ARP filter from an empty set, or from one with an alias.
  const forArp = [...(listed ?? []), ...(hasOption ? configured : [])].flatMap(({ cidr = '' }) =>
    familyOf(cidr) === 4 ? { cidr } : [],
  )
  const filtersArp =
    optionsOf(datacenter)['ebtables'] !== '0' && forArp.length > 0 && !forArp.some(({ cidr }) => parseReference(cidr))
  return direction === 'out' && cannotSend !== false ? cannotSend : filtersArp && isOutside(forArp)
}

export function guestChain(
  model: FirewallModel,
  guest: FirewallGuest,
  card: FirewallCard,
  direction: Direction,
  connection: Connection,
): ChainItem[] {
  const scope = `guest/${guest.vmid}`
  const config = model.configs[scope]
  if (!card.isOn) return [item('card-switch', scope, 'ACCEPT')]
  if (!config) return [item('unread', scope, null)]
  const context = { ...contextOn(model, guest.node, connection), guest: config, iface: [card.key] }
  if (!isSwitchOn(scope, config)) return [...blacklistItems(direction, context), item('switch', scope, 'ACCEPT')]
  const [client, server] = familyOfConnection(connection) === 4 ? [68, 67] : [546, 547]
  const [from, to] = direction === 'in' ? [server, client] : [client, server]
  const isDhcp = isTo(connection, 'udp', String(to)) && connection.sourcePort === from
  const allowsDhcp = optionsOf(config)['dhcp'] !== '0'
  const rules = ruleItems(scope, entriesOf(config, 'rules'), direction, context)
  return [
    ...unappliedItems(guest.node, rules, context),
    ...blacklistItems(direction, context),
    item('dhcp', scope, allowsDhcp ? 'ACCEPT' : 'DROP', isDhcp && (allowsDhcp || context.isNftables)),
    item('ip-filter', scope, 'DROP', isFiltered(guest, card, direction, context)),
    ...rules,
    item('policy', scope, policyOf(config, direction)),
  ].map((line) =>
    context.isNftables && direction === 'in' && line.action === 'REJECT' ? { ...line, action: 'DROP' } : line,
  )
}
