export const ruleKeys = [
  'type',
  'action',
  'macro',
  'iface',
  'source',
  'dest',
  'proto',
  'dport',
  'sport',
  'icmp-type',
  'log',
  'enable',
  'comment',
] as const

type KnownKey = (typeof ruleKeys)[number] | 'name' | 'cidr' | 'nomatch' | 'error'

/** A rule, alias, IP set, address of a set, security group or the options, by PVE's keys. `error` is PVE's message. */
export type FirewallEntry = Readonly<Record<string, string>> & { readonly [Key in KnownKey]?: string }

/**
 * The firewall of the datacenter, a node or a guest, by the paths of its sections in PVE's API: `options` (one entry),
 * `rules`, `aliases`, `ipset`, `ipset/NAME`, `groups` and `groups/NAME`.
 */
export type FirewallConfig = Readonly<Record<string, readonly FirewallEntry[]>>

export const entriesOf = (config: FirewallConfig | null, section: string): readonly FirewallEntry[] =>
  config?.[section] ?? []

export const optionsOf = (config: FirewallConfig | null): FirewallEntry => entriesOf(config, 'options')[0] ?? {}

/** A scope is `datacenter`, `node/NAME` or `guest/VMID`; for rules also `group/NAME`. */
export function parseScope(scope: string): { level: 'datacenter' | 'node' | 'guest' | 'group'; id: string } {
  const [level, id = ''] = scope.split('/')
  return { level: level === 'node' || level === 'guest' || level === 'group' ? level : 'datacenter', id }
}

/** The scope's own switch. During PVE's trial, the datacenter's `enable` is a time. */
export const isSwitchOn = (scope: string, config: FirewallConfig | null): boolean =>
  (optionsOf(config).enable ?? (parseScope(scope).level === 'node' ? '1' : '0')) !== '0'

export const isRuleOn = ({ enable }: FirewallEntry): boolean => enable !== '0'

export const usesNftables = (node: FirewallConfig | null): boolean => optionsOf(node)['nftables'] === '1'

export const policyOf = (config: FirewallConfig | null, direction: string): string =>
  optionsOf(config)[`policy_${direction}`] ?? (direction === 'in' ? 'DROP' : 'ACCEPT')
