import { expect, test } from 'vitest'
import { planDifference } from '../engine/plan-difference.ts'
import { nodeOffline } from '../testing/rows.ts'
import { nic, printed } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { planIn, testChecks, testGuard, type Row } from '../testing/tables.ts'

const interfaces = [
  nic('eno1', 'eth'),
  nic('eno2', 'eth'),
  nic('vmbr0', 'bridge', { bridge_ports: 'eno1', cidr: '192.0.2.1/24', gateway: '192.0.2.254' }),
]
const network = (added: typeof interfaces, changes: string | null = null): Situation => ({
  'node.network': { interfaces: [...interfaces, ...added], changes, address: '192.0.2.1', guests: {} },
})

const withBridge = (settings = {}) => network([nic('vmbr1', 'bridge', settings)])

const bridge: Situation = { input: { node: 'alder', name: 'vmbr1', ports: ['eno2'] }, ...network([]) }

testChecks('network-bridge', bridge, [
  nodeOffline,
  ['the name is taken', withBridge(), 'network.taken'],
  ['the port is in use', { input: { ports: ['eno1'] } }, 'network.port-used'],
  ['the port does not exist', { input: { ports: ['eno3'] } }, 'network.port-missing'],
  ['the port has an address', { input: { ports: ['vmbr0'] } }, 'network.port-address'],
  ['the port is wireless', { input: { ports: ['wlp2s0'] } }, 'network.wireless'],
  ['there would be two gateways', { input: { gateway: '198.51.100.1' } }, 'network.gateway-twice'],
])

testGuard('network-bridge', 'save', bridge, [['the name is taken', withBridge(), 'network.changed']])

testChecks(
  'network-edit',
  { input: { node: 'alder', name: 'bond0' }, ...network([nic('bond0', 'bond', { slaves: 'eno2' })]) },
  [['a bond would have no ports', { input: { ports: null } }, 'network.no-slaves']],
)

const existing: Situation = { input: { node: 'alder', name: 'vmbr1' }, ...withBridge() }
const edit = combine(existing, { input: { mtu: 9000 } })

const existingRows: Row[] = [
  nodeOffline,
  ['the interface does not exist', network([]), 'network.missing'],
  ['Open vSwitch manages it', network([nic('vmbr1', 'OVSBridge')]), 'network.not-ours'],
]

testChecks('network-edit', edit, [
  ...existingRows,
  ['it would lose DHCP', withBridge({ method: 'dhcp' }), 'network.dhcp'],
  ['a bridge’s port would get an address', { input: { name: 'eno1', cidr: '198.51.100.2/24' } }, 'network.bridged'],
])

testGuard('network-edit', 'save', edit, [['the interface is edited', withBridge({ mtu: 1400 }), 'network.changed']])

testChecks('network-remove', existing, [
  ...existingRows,
  ['a bridge uses it', { input: { name: 'eno1' } }, 'network.in-use'],
])

testChecks('network-put-back', { input: { node: 'alder', lines: { 'vmbr1.mtu': '9000' } }, ...withBridge() }, [
  nodeOffline,
  ['the interface would lose DHCP', withBridge({ method: 'dhcp' }), 'network.dhcp'],
])

const [digest, otherDigest] = ['a'.repeat(64), 'b'.repeat(64)]
const timer = (state: string, current = digest): Situation => ({
  'node.runCommand': printed(`state ${state}\nfile ${current}`),
})

const pending = (name: string) => network([], `@@ -1,0 +1,1 @@\n+iface ${name} inet manual\n`)

const apply: Situation = { input: { node: 'alder' }, ...pending('vmbr1'), ...timer('none') }
const pendingRows: Row[] = [nodeOffline, ['nothing is pending', network([]), 'network.nothing']]

testChecks('network-discard', apply, pendingRows)

testChecks('network-rescan', apply, [['the node is offline', { alder: { online: false } }, 'node-power.away']])

testGuard('network-discard', 'discard', apply, [
  ['other changes are pending', pending('vmbr2'), 'network.changed-since'],
])

test.each(['network-discard', 'network-apply'] as const)(
  '%s is another plan once other changes are pending',
  async (id) => {
    const { book, input, plan } = await planIn(id, apply)
    const later = (await planIn(id, combine(apply, pending('vmbr2')))).plan
    expect(later.identity).not.toBe(plan.identity)
    expect(planDifference(book, { input, ...plan }, { input, ...later })?.key).toBe('planned.step-differs')
  },
)

const lastVote = { cedar: { online: false }, 'safety.ha': { resources: [], watched: ['beech'] } }
const stopping = (node: string): Situation => ({
  'safety.ha': lastVote['safety.ha'],
  'safety.votes': { present: 3, needed: 2, ofNode: {}, stopping: [node] },
})

testChecks('network-apply', apply, [
  ['another node has begun to shut down', stopping('cedar'), 'safety.ha-resets-empty'],
  ['only the node itself has', stopping('alder'), null],
  ['HA would reset another node without its vote', lastVote, 'safety.ha-resets-empty'],
  ['quorum needs its vote, but there is no HA', { cedar: { online: false } }, null],
  ...pendingRows,
  ['an earlier rollback timer runs', timer(`waiting ${digest} 30`), 'network.timer-waits'],
  ['an earlier change is being rolled back', timer(`returning ${digest}`), 'network.timer-waits'],
])

testGuard('network-apply', 'hold', apply, [['the file is edited', timer('none', otherDigest), 'network.file-changed']])

testGuard('network-apply', 'apply', { ...apply, atStep: timer(`waiting ${digest} 60`) }, [
  ['other changes are pending', pending('vmbr2'), 'network.changed-since'],
  ['another node fails', lastVote, 'safety.ha-resets-empty'],
  ['the timer has less than a minute left', timer(`waiting ${digest} 59`), 'network.hold-over'],
  ['the timer is stopped', timer(`kept ${digest}`), 'network.hold-over'],
  ['the timer would restore another file', timer(`waiting ${otherDigest} 60`), 'network.hold-over'],
  ['the timer cannot be read', { 'node.runCommand': null }, 'network.hold-over'],
])
