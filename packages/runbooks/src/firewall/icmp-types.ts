const common = [
  'echo-(request|reply)',
  '(destination|port)-unreachable',
  'communication-prohibited',
  'redirect',
  'router-(advertisement|solicitation)',
  'time-exceeded',
  'ttl-zero-during-(transit|reassembly)',
  'parameter-problem',
]
const anyOf = (names: readonly string[]): RegExp => new RegExp(`^(${[...common, ...names].join('|')})$`)

/** The names that iptables knows. PVE's API takes no numbers here. */
export const icmpTypePatterns = {
  icmp: anyOf([
    'any',
    '(TOS-)?(network|host)-(unreachable|redirect)',
    '(network|host)-(unknown|prohibited)',
    'protocol-unreachable',
    'fragmentation-needed',
    'source-(route-failed|quench)',
    'host-precedence-violation',
    'precedence-cutoff',
    'ip-header-bad',
    'required-option-missing',
    '(timestamp|address-mask)-(request|reply)',
  ]),
  icmpv6: anyOf([
    '(no|reject)-route',
    'beyond-scope',
    'address-unreachable',
    'failed-policy',
    'packet-too-big',
    'bad-header',
    'unknown-(header-type|option)',
    'neighbou?r-(advertisement|solicitation)',
  ]),
}
