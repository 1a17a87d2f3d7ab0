import { assert, describe, expect, test } from 'vitest'
import { evaluateConnection } from './evaluate.ts'
import { cardsOf, endpointAt, type Connection, type FirewallModel } from './model.ts'
import { proposeRule } from './propose.ts'
import { fromVersionSettings } from './text.ts'

type Settings = Record<string, string>
type Files = Partial<Record<'dc' | 'node' | 'web' | 'db' | 'cards', Settings | null>>

const nodes = [1, 2].map((n) => ({
  name: `n${n}`,
  address: `10.0.0.${n}`,
  nameAddresses: n === 1 ? ['10.0.0.1', 'fd00::1'] : [],
  interfaces: [
    ...[`10.0.0.${n}/24`, `fd00::${n}/64`].map((cidr) => ({ names: ['vmbr0'], cidr, hasGateway: true })),
    { names: ['nic1', 'enp2s0'], cidr: `10.9.0.${n}/24`, hasGateway: false },
  ],
  links: { 0: `10.0.0.${n}`, 1: `10.9.0.${n}` },
}))

function modelOf({ dc, node, web, db, cards }: Files): FirewallModel {
  const file = (settings?: Settings | null) =>
    settings === null ? null : fromVersionSettings({ enable: '1', ...settings })
  const guests = [101, 102].map((vmid) => ({
    vmid,
    name: String(vmid),
    kind: 'lxc' as const,
    node: 'n1',
    addresses: [`10.0.0.${vmid}`, `fd00::${vmid}`],
    cards: cardsOf({ net0: `firewall=1,ip=10.0.0.${vmid}/24,ip6=fd00::${vmid}/64`, ...cards }),
  }))
  return {
    nodes,
    guests,
    configs: {
      datacenter: file(dc),
      'node/n1': file(node),
      'node/n2': file(),
      'guest/101': file(web),
      'guest/102': file(db),
    },
  }
}

/** `FROM TO PROTOCOL PORT [SOURCE PORT]`; a `?` stands for an unknown address. */
function ask(question: string, files: Files) {
  const [from = '', to = '', protocol, port, sourcePort] = question.split(' ')
  assert(protocol === 'tcp' || protocol === 'udp' || protocol === 'icmp')
  const model = modelOf(files)
  const connection: Connection = {
    from: endpointAt(model, from === '?' ? null : from),
    to: endpointAt(model, to),
    protocol,
    port: Number(port),
    ...(sourcePort && { sourcePort: Number(sourcePort) }),
  }
  const verdict = evaluateConnection(model, connection)
  const { answer, by } = verdict
  return {
    text: `${answer} ${by.kind === 'rule' ? `${by.scope}#${by.position}` : by.kind}`,
    proposal: proposeRule(model, connection, verdict),
  }
}

const table = (question: string, rows: [string, Files, string][]) =>
  describe(`for ${question}`, () =>
    test.each(rows)('%s', (_, files, expected) => expect(ask(question, files).text).toBe(expected)))
const rules = (...lines: string[]) => ({ rules: lines.join('\n') })
const nft = { nftables: '1' }

test.each([
  ['IN DROP -source gone', 'yes'],
  ['GROUP gone', 'unknown'],
])('with a current proxmox-firewall, the answer for a rule after “%s” is %s', (invalid, answer) => {
  const old = modelOf({ node: nft, web: rules(invalid, 'IN ACCEPT') })
  const model = { ...old, nodes: old.nodes.map((node) => ({ ...node, skipsBrokenRules: true })) }
  const [from, to] = [endpointAt(model, '10.0.0.102'), endpointAt(model, '10.0.0.101')]
  expect(evaluateConnection(model, { from, to, protocol: 'tcp', port: 80 }).answer).toBe(answer)
})

const nested = { 'ipset.lab': '[lab]\n10.0.0.0/16\n!10.0.0.0/24\n10.0.0.102' }

table('10.0.0.102 10.0.0.101 tcp 80', [
  ['the default policy drops', {}, 'no policy'],
  ['the datacenter is off', { dc: { enable: '0' } }, 'yes switch'],
  ['the guest is off', { web: { enable: '0' } }, 'yes switch'],
  ['the card is off', { cards: { net0: 'ip=dhcp' } }, 'yes card-switch'],
  ["the node's switch is not for guests", { node: { enable: '0' } }, 'no policy'],
  ["the datacenter's rules are not for guests", { dc: rules('IN ACCEPT') }, 'no policy'],
  [
    'the first match decides',
    { web: rules('IN SSH(DROP)', '|IN DROP', 'IN Web(ACCEPT)', 'IN DROP') },
    'yes guest/101#2',
  ],
  [
    "the sender's rule decides first",
    { web: rules('IN ACCEPT'), db: rules('OUT REJECT -proto 6 -dport http') },
    'no guest/102#0',
  ],
  [
    'a group is included',
    { dc: { 'group.web': '[web]\nOUT DROP\nIN HTTP(ACCEPT)' }, web: rules('GROUP web') },
    'yes group/web#1',
  ],
  [
    'a group is for another card',
    { dc: { 'group.web': '[web]\nIN ACCEPT' }, web: rules('GROUP web -i net1') },
    'no policy',
  ],
  [
    "a guest's alias hides another",
    {
      dc: { 'alias.Pc': '10.0.0.102' },
      web: { 'alias.pc': '10.0.0.9', ...rules('IN DROP -source PC', 'IN ACCEPT -source dc/pc') },
    },
    'yes guest/101#1',
  ],
  ['a rule with a missing alias is skipped', { web: rules('IN ACCEPT -source gone') }, 'no policy'],
  ['nftables loads nothing then', { node: nft, web: rules('IN ACCEPT -source gone') }, 'unknown not-applied'],
  ['the narrowest entry of a set decides', { dc: nested, web: rules('IN ACCEPT -source +lab') }, 'yes guest/101#0'],
  ['with nftables any exception does', { node: nft, dc: nested, web: rules('IN ACCEPT -source +lab') }, 'no policy'],
  [
    'the blacklist also holds for a guest that is off',
    { dc: { 'ipset.blacklist': '[b]\n10.0.0.102' }, web: { enable: '0' } },
    'no blacklist',
  ],
  [
    'an IP filter acts without its option',
    { web: rules('IN ACCEPT'), db: { 'ipset.ipfilter-net0': '[f]\n10.0.0.9' } },
    'no ip-filter',
  ],
  ["the IP filter admits a container's address", { web: rules('IN ACCEPT'), db: { ipfilter: '1' } }, 'yes guest/101#0'],
  ['an unknown macro may decide', { web: rules('IN Future(ACCEPT)') }, 'unknown guest/101#0'],
  ['a doubt that cannot change the answer', { web: rules('IN Future(DROP)') }, 'no policy'],
  ['an SDN set is not known', { web: rules('IN ACCEPT -source +sdn/net-all') }, 'unknown guest/101#0'],
  ['a low source port never matches', { web: rules('IN ACCEPT -proto tcp -sport 80') }, 'no policy'],
  ['two cards disagree', { cards: { net0: 'firewall=1', net1: 'ip=dhcp' } }, 'unknown which-card'],
  ['the rules were not read', { web: null }, 'unknown unread'],
])
table('fd00::102 fd00::101 icmp 128', [
  [
    'Ping has both versions',
    { web: rules('IN DROP -proto icmp', 'IN DROP -source 0.0.0.0/0', 'IN Ping(ACCEPT) -source fd00::/64') },
    'yes guest/101#2',
  ],
  ['NDP is off', { web: { ndp: '0', ...rules('IN Ping(ACCEPT)') } }, 'no ndp'],
  [
    'a rule replaces it',
    { web: { ndp: '0', ...rules('IN Ping(ACCEPT)', 'IN NeighborDiscovery(ACCEPT)') } },
    'yes guest/101#0',
  ],
])
table('10.0.0.50 10.0.0.1 tcp 8006', [
  ['the local network may manage', {}, 'yes management'],
  ['an alias replaces the local network', { dc: { 'alias.local_network': '10.9.0.0/24' } }, 'no policy'],
  ['rules come before that', { dc: rules('IN DROP') }, 'no datacenter#0'],
  ['with nftables they come after it', { dc: rules('IN DROP'), node: nft }, 'yes management'],
  [
    "the node's rules come first",
    { dc: rules('IN DROP'), node: rules('IN ACCEPT -source 10.0.0.40-10.0.0.50') },
    'yes node/n1#0',
  ],
  ['a rule is for another interface', { dc: rules('IN DROP -i enp2s0') }, 'yes management'],
])
const otherGroup = (...first: string[]) => ({ 'group.g1': '[g1]', ...rules(...first, 'GROUP g1 -i nic1') })
table('10.0.0.101 10.0.0.1 tcp 80', [
  ["a group for another interface admits the node's guests", { dc: otherGroup() }, 'yes datacenter#0'],
  ['unless their firewall is off', { dc: otherGroup(), web: { enable: '0' } }, 'no policy'],
  ['or an earlier group has cleared their mark', { dc: otherGroup('GROUP g1') }, 'no policy'],
])
table('fd00::50 fd00::1 tcp 22', [
  ['only the main address has a local network', {}, 'no policy'],
  ['the management set adds to it', { dc: { 'ipset.management': '[m]\nfd00::/64' } }, 'yes management'],
])
table('10.0.0.50 10.0.0.1 tcp 445', [
  ['nftables rejects SMB', { node: { ...nft, ...rules('IN SMB(ACCEPT)') } }, 'no smb'],
])
table('? 10.0.0.1 tcp 22', [
  ['the address decides', {}, 'unknown management'],
  ['every address is dropped', { dc: rules('IN DROP') }, 'no datacenter#0'],
])
table('10.0.0.1 10.0.0.2 udp 5405 5405', [
  ['corosync is allowed both ways', { dc: { policy_out: 'DROP' } }, 'yes corosync'],
  ['nftables has no allowance for output', { dc: { policy_out: 'DROP' }, node: nft }, 'no policy'],
])
table('10.9.0.1 10.9.0.2 udp 5406 5406', [
  ['a second link gets in', {}, 'yes corosync'],
  ['but has no allowance for output', { dc: { policy_out: 'DROP' } }, 'no policy'],
])

const dropIf = (condition: string, more: Settings = {}) => ({ dc: { ...more, ...rules(`IN DROP ${condition}`) } })
table('10.0.0.50 10.0.0.2 tcp 8006', [
  ...['8006:9000', '8000:8006', '22,8006'].map((ports): [string, Files, string] => [
    `${ports} includes the port`,
    dropIf(`-proto tcp -dport ${ports}`),
    'no datacenter#0',
  ]),
  ['ranges end beside the port', dropIf('-proto tcp -dport 1:8005,8007:9000'), 'yes management'],
  ['some source ports are dropped', dropIf('-proto tcp -sport 40000:50000'), 'unknown datacenter#0'],
  ['a rule is for UDP', dropIf('-proto udp'), 'yes management'],
  ['a rule is for all of IP', dropIf('-proto ip'), 'no datacenter#0'],
  ['the sender is second in a list', dropIf('-source 10.0.0.9,10.0.0.50'), 'no datacenter#0'],
  ['the node is the destination', dropIf('-dest 10.0.0.2'), 'no datacenter#0'],
  ['the sender is the destination', dropIf('-dest 10.0.0.50'), 'yes management'],
  ['a rule is for its interface', dropIf('-i vmbr0'), 'no datacenter#0'],
  [
    'a set has the sender by an alias',
    dropIf('-source +lab', { 'alias.pc': '10.0.0.50', 'ipset.lab': '[lab]\npc' }),
    'no datacenter#0',
  ],
  ['a set excepts the sender', dropIf('-source +lab', nested), 'yes management'],
  ['an allowance is disabled', { dc: rules('|IN ACCEPT', 'IN REJECT') }, 'no datacenter#1'],
  ['the datacenter was not read', { dc: null }, 'unknown unread'],
])
table('10.0.0.1 10.0.0.2 tcp 8006', [
  ['the sender was not read', { node: null }, 'unknown unread'],
  ['the receiver drops it in any case', { node: null, dc: rules('IN DROP') }, 'no datacenter#0'],
])
table('10.0.0.1 10.7.0.1 tcp 8006', [
  [
    'output is only allowed to the local network',
    { dc: { policy_out: 'DROP', 'ipset.management': '[m]\n10.7.0.1' } },
    'no policy',
  ],
  ['the blacklist is not for output', { dc: { 'ipset.blacklist': '[b]\n10.0.0.1' } }, 'yes policy'],
])
for (const question of [
  '10.0.0.1 10.0.0.2 udp 8006',
  '10.0.0.1 10.0.0.2 tcp 5405',
  '10.0.0.1 10.9.0.2 udp 5405',
  '10.9.0.1 10.9.0.2 udp 5406 9',
  '10.9.0.1 10.9.0.2 udp 5407 5407',
])
  table(question, [['no built-in rule allows it', {}, 'no policy']])

test('the proposed rule names one sender and port, and stands above the deciding rule or its group', () => {
  const files = { dc: { 'group.no': '[no]\nIN DROP', ...rules('IN DROP') }, web: rules('IN SSH(ACCEPT)', 'GROUP no') }
  const rule = { type: 'in', action: 'ACCEPT', source: '10.0.0.50', proto: 'tcp', dport: '80' }
  expect(ask('10.0.0.50 10.0.0.101 tcp 80', files).proposal).toEqual({
    ...rule,
    scope: 'guest/101',
    above: expect.stringMatching(/^1-/),
  })
  expect(ask('10.0.0.50 10.0.0.1 tcp 80', files).proposal).toEqual({ ...rule, scope: 'node/n1' })
  expect(ask('? 10.0.0.101 tcp 80', files).proposal).toBeNull()
})

test('only nftables adds a local network for each address of the node’s name', () => {
  expect(ask('fd00::9 fd00::1 tcp 8006', {}).text).toBe('no policy')
  expect(ask('fd00::9 fd00::1 tcp 8006', { node: { nftables: '1' } }).text).toBe('yes management')
})
