import { expect, test } from 'vitest'
import { nodeOffline } from '../testing/rows.ts'
import { nic, printed } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, plannedStep, plannedSteps, testChecks, testGuard } from '../testing/tables.ts'
import { replaceHostsAddress } from './address-steps.ts'

const [oldCidr, cidr] = ['192.0.2.1/24', '192.0.2.50/24']
const alias = nic('vmbr0:0', 'alias', { cidr })
const network = (address: string, changes: string | null = null, ...more: (typeof alias)[]): Situation => ({
  'node.network': {
    interfaces: [nic('vmbr0', 'bridge', { cidr: address, gateway: '192.0.2.254' }), ...more],
    changes,
    address: '192.0.2.1',
    guests: {},
  },
})
const diff = (from: string, to: string) =>
  `--- a\n+++ b\n@@ -1,2 +1,2 @@\n iface vmbr0 inet static\n-\t${from}\n+\t${to}\n`
const move: Situation = {
  input: { node: 'alder', name: 'vmbr0', cidr },
  ...network(oldCidr),
  'GET /nodes/{node}/hosts': ({ node }) => ({ data: node === 'cedar' ? '' : '192.0.2.1 alder\n', digest: 'd' }),
  'node.service': 'running',
  'node.endpoints': ['192.0.2.1'],
}
const single: Situation = { 'cluster.membership': null }
const armed: Situation = { 'safety.ha': { resources: [], watched: ['alder'] } }
const named = { name: 'alder', votes: 1, links: { 0: 'alder' }, address: null, fingerprint: null, online: true }
const byName: Situation = { 'cluster.membership': { name: 'home', version: 3, quorate: true, members: [named] } }

testChecks('network-edit', combine(move, { input: { cidr: '192.0.2.1/23' } }), [
  ['corosync uses the old address', { input: { cidr } }, 'address.corosync'],
  ['corosync uses the node’s name', { input: { cidr }, ...byName }, 'address.corosync'],
  ['a single node gets another address', { input: { cidr }, ...single }, null],
])

testChecks('network-remove', { ...move, ...network(cidr) }, [
  ['corosync uses it', network(oldCidr), 'address.corosync'],
])

const readdressed = diff(`address ${oldCidr}`, `address ${cidr}`)
const apply = { ...move, ...network(oldCidr, diff('mtu 1400', 'mtu 1500')) }

testChecks('network-apply', apply, [
  ['corosync’s address is removed', network(cidr, readdressed), 'address.corosync'],
  ['it moves to another interface', network(cidr, readdressed, nic('vmbr1', 'bridge', { cidr: oldCidr })), null],
])

test('a blocked edit leads to the change of the address', async () => {
  const { checks } = (await planIn('network-edit', move)).plan
  expect(checks.find(({ level }) => level === 'block')?.instead).toMatchObject({
    runbook: 'node-address',
    input: move.input,
  })
})

test.each([
  [90, {}],
  [40, armed],
])('the rollback comes after %i s, before any watchdog', async (seconds, ha) => {
  const timer = { 'node.runCommand': printed(`state none\nfile ${'a'.repeat(64)}`) }
  expect(await plannedSteps('network-apply', combine(apply, timer, ha))).toMatchObject([
    { act: { command: { seconds } } },
    {},
    { confirmation: { withinSec: seconds } },
  ])
})

testChecks('node-address', move, [
  nodeOffline,
  ['another node is offline', { cedar: { online: false } }, 'address.members-offline'],
  ['changes are pending', network(cidr, readdressed), 'address.pending'],
  ['the interface has no address', { input: { name: 'vmbr1' } }, 'address.unsupported'],
  ['the address stays', { input: { cidr: oldCidr } }, 'address.same'],
  ['corosync uses a name', byName, 'address.link-name'],
  ['another node has the address', { input: { cidr: '192.0.2.2/24' } }, 'address.taken'],
  ['the gateway has it', { input: { cidr: '192.0.2.254/24' } }, 'address.taken'],
  ['it is the broadcast address', { input: { cidr: '192.0.2.255/24' } }, 'address.taken'],
  ['the gateway is in the old network', { input: { cidr: '198.51.100.5/24' } }, 'address.gateway-outside'],
  ['Ceph cannot be ruled out', { 'safety.ceph': null }, 'address.ceph'],
  ['a watchdog is armed', armed, 'corosync.ha-resets'],
])

testGuard('node-address', 'add', move, [
  ['the address has changed', network('192.0.2.9/24'), 'network.changed'],
  [
    'somebody has added the alias',
    network(oldCidr, null, nic('vmbr0:0', 'alias', { cidr: '192.0.2.9/24' })),
    'network.changed',
  ],
])

testGuard('node-address', 'add-apply', { ...move, atStep: network(oldCidr, null, alias) }, [
  ['another interface is added', network(oldCidr, null, alias, nic('vmbr1', 'bridge')), 'network.changed-since'],
  ['the old address is edited', network(cidr, readdressed, alias), 'network.changed-since'],
])

const untilSaved = 'hosts-alder firewall connection remove save'
test.each<[string, Situation, string]>([
  [
    'in a cluster',
    {},
    'add add-apply reach hosts-alder hosts-beech write restart quorate file-system firewall connection remove save apply reach-again',
  ],
  ['on a single node', single, `add add-apply reach ${untilSaved} apply reach-again`],
  [
    'after an earlier attempt',
    { ...single, ...network(oldCidr, null, alias) },
    `reach ${untilSaved} apply reach-again`,
  ],
  ['with another gateway', { ...single, input: { gateway: '192.0.2.253' } }, `add add-apply reach ${untilSaved}`],
  ['behind a DNS name', { ...single, 'node.endpoints': ['pve.example'] }, `add add-apply reach ${untilSaved}`],
])('the steps %s', async (_, change, ids) => {
  expect((await plannedSteps('node-address', combine(move, change))).map(({ id }) => id).join(' ')).toBe(ids)
})

test.each([
  ['Steward', false, true],
  ['beech', true, false],
])('nothing moves while %s cannot reach the new address', async (from, answers, reaches) => {
  const step = await plannedStep('node-address', 'reach', move)
  expect(await step.verify(readerFor({ 'node.answersAt': answers, 'node.reaches': reaches }), null)).toMatchObject({
    params: { from },
  })
})

test('only whole addresses in /etc/hosts are replaced', () => {
  expect(replaceHostsAddress(' 10.0.0.1\ta\n10.0.0.11 b\n# 10.0.0.1\n', '10.0.0.1', '10.0.0.2')).toBe(
    ' 10.0.0.2\ta\n10.0.0.11 b\n# 10.0.0.1\n',
  )
})

testGuard('node-address', 'add', move, [['the address is changed', network(cidr), 'network.changed']])

test.each([
  [cidr, '192.0.2.50/32'],
  ['192.0.2.50/23', '192.0.2.50/23'],
])('%s is first added as %s, so that it is no secondary address of the old one', async (wanted, added) => {
  const step = await plannedStep('node-address', 'add', combine(move, { input: { cidr: wanted } }))
  expect(step.act).toMatchObject({ parameters: { cidr: added } })
})

testChecks('node-address', move, [
  [
    'HA has a resource that is not frozen',
    { 'safety.ha': { resources: [{ sid: 'ct:200', node: 'beech' }], watched: [] } },
    'corosync.ha-resets',
  ],
])
