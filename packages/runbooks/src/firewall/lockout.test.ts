import type { RunbookId } from '@steward/contracts'
import { describe, expect, test } from 'vitest'
import { pveshAct } from '../acts.ts'
import { withSafetyChecks } from '../engine/safety-guards.ts'
import { say } from '../say.ts'
import { expectReason } from '../testing/assertions.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { testCalls, testVerify } from '../testing/step-tables.ts'
import { planIn, testChecks, testGuard, testUndoGuard } from '../testing/tables.ts'
import { answerFirewallQuestion } from './question.ts'
import { accessFrom, firewallOf, idOf, protectedCluster } from './testing/situation.ts'

const dc = (settings: Record<string, string>) => firewallOf('datacenter', settings)
const off = dc({ enable: '0' })
const remote = accessFrom('192.0.2.20', '10.8.0.2')
const inGuest = { ...accessFrom('192.0.2.101', '192.0.2.30'), self: { vmid: 101, node: 'alder' } }
const cardOff = { config: { net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' } }
const vpn = 'IN ACCEPT -source 10.8.0.0/24'
const drop = { action: 'DROP' }

test.each<[string, RunbookId, Record<string, unknown>, Situation, string]>([
  ['drop everything', 'firewall-rule-create', drop, {}, 'corosync nodes (migration) steward (ssh) browser'],
  [
    'drop everything while it is off',
    'firewall-rule-create',
    drop,
    off,
    '(corosync) (nodes) (migration) (steward) (ssh) (browser)',
  ],
  ['drop everything, with nftables', 'firewall-rule-create', drop, firewallOf('nodes', { nftables: '1' }), ''],
  [
    'leave nftables with such a rule',
    'firewall-options',
    { scope: 'node/beech', nftables: false },
    firewallOf('nodes', { nftables: '1', rules: 'IN DROP' }),
    'corosync nodes (migration) browser (ssh)',
  ],
  ['drop UDP on one node', 'firewall-rule-create', { ...drop, scope: 'node/cedar', proto: 'udp' }, {}, 'corosync'],
  ['drop SSH', 'firewall-rule-create', { ...drop, macro: 'ssh' }, {}, '(migration) (ssh)'],
  ['drop all output', 'firewall-options', { policy_out: 'DROP' }, {}, '(storage) (outbound)'],
  [
    'drop all output, with a QDevice',
    'firewall-options',
    { policy_out: 'DROP' },
    { 'cluster.qdevice': { host: '192.0.2.9:5403', state: 'Connected' } },
    'corosync (storage) (outbound)',
  ],
  ['enable it from a VPN', 'firewall-switch', { enable: true }, { ...off, ...remote }, '(ssh) browser (page)'],
  [
    'enable it from a VPN, keeping access',
    'firewall-switch',
    { enable: true, keepAccess: true },
    { ...off, ...remote },
    '(page)',
  ],
  [
    'remove the rule for the VPN',
    'firewall-rule-remove',
    { id: idOf(vpn) },
    { ...remote, ...dc({ rules: vpn }) },
    '(ssh) browser',
  ],
  [
    'move it below a drop',
    'firewall-rule-move',
    { id: idOf(vpn) },
    { ...remote, ...dc({ rules: `${vpn}\nIN DROP -source 10.0.0.0/8` }) },
    '(ssh) browser',
  ],
  [
    'put back a version without it',
    'firewall-put-back',
    { lines: { rules: null } },
    { ...remote, ...dc({ rules: vpn }) },
    '(ssh) browser',
  ],
  [
    'disable it in its group',
    'firewall-rule-edit',
    { scope: 'group/vpn', id: idOf(vpn), enable: false },
    { ...remote, ...dc({ rules: 'GROUP vpn', 'group.vpn': `[vpn]\n${vpn}` }) },
    '(ssh) browser',
  ],
  [
    'empty the management set',
    'firewall-ipset-edit',
    { name: 'management', addresses: null },
    { ...remote, ...dc({ 'ipset.management': '[m]\n10.8.0.2' }) },
    '(ssh) browser',
  ],
  [
    'replace the local network',
    'firewall-alias-create',
    { name: 'local_network', cidr: '192.0.2.0/28' },
    {},
    'steward (ssh) browser',
  ],
  ['blacklist Steward', 'firewall-ipset-create', { name: 'Blacklist', addresses: '192.0.2.20' }, {}, 'steward (ssh)'],
  [
    "enable Steward's guest",
    'firewall-switch',
    { scope: 'guest/101', enable: true },
    { ...inGuest, ...firewallOf('guest', { enable: '0' }) },
    '(ssh) console (page)',
  ],
  [
    "drop its guest's output",
    'firewall-options',
    { scope: 'guest/101', policy_out: 'DROP' },
    inGuest,
    'steward (ssh) (outbound)',
  ],
  [
    "filter its guest's address",
    'firewall-options',
    { scope: 'guest/101', ipfilter: true },
    inGuest,
    'steward (ssh) (outbound)',
  ],
  [
    'enable its card',
    'firewall-card',
    { vmid: 101, nic: 'net0', enable: true },
    { ...inGuest, ...cardOff },
    '(ssh) console (page)',
  ],
  [
    'enable its card as hardware',
    'guest-network',
    { vmid: 101, nic: 'net0', bridge: 'vmbr0', firewall: true },
    { ...inGuest, ...cardOff },
    '(ssh) console (page)',
  ],
  [
    'close the reverse proxy',
    'firewall-rule-create',
    { ...drop, scope: 'guest/101', macro: 'HTTPS' },
    { ...accessFrom('192.0.2.20', '192.0.2.30', ['192.0.2.101']), ...firewallOf('guest', { policy_in: 'ACCEPT' }) },
    'console',
  ],
  [
    'drop the API for Steward behind NAT',
    'firewall-rule-create',
    { ...drop, proto: 'tcp', dport: '8006' },
    accessFrom('172.17.0.2', '192.0.2.30'),
    'nodes steward browser',
  ],
])('%s: blocks and (warnings)', async (_, runbook, input, situation, expected) => {
  const { checks } = (await planIn(runbook, combine(protectedCluster, situation, { input }))).plan
  const concerns = checks.filter(({ id, level }) => id.startsWith('firewall-') && level !== 'ok')
  expect(concerns.map(({ id, level }) => (level === 'block' ? id.slice(9) : `(${id.slice(9)})`)).join(' ')).toBe(
    expected,
  )
})

describe('a guest without a known address', () => {
  const { nodes, guests } = Object(protectedCluster['firewall.hosts'])
  const unlocated = combine(protectedCluster, {
    'firewall.hosts': { nodes, guests: [{ ...guests[0], addresses: [], webPage: null }] },
    'firewall.polled': { options: [{ enable: '1' }] },
  })
  const nfs = 'IN ACCEPT -proto tcp -dport 2049'
  const serving = firewallOf('guest', { rules: nfs })

  test.each<[string, RunbookId, Record<string, unknown>, Situation, string]>([
    ['its rule is removed', 'firewall-rule-remove', { scope: 'guest/101', id: idOf(nfs) }, serving, 'cuts-if'],
    ['the firewall is enabled', 'firewall-switch', { enable: true }, off, 'cuts-if'],
    ['it allows NFS', 'firewall-switch', { enable: true }, { ...off, ...serving }, 'passes'],
  ])('may be the server of a storage when %s', async (_, runbook, input, situation, key) => {
    const { checks } = (await planIn(runbook, combine(unlocated, situation, { input }))).plan
    expect(checks.filter(({ id }) => id === 'firewall-storage').map(({ says }) => says.key)).toEqual([
      `firewall.${key}`,
    ])
  })

  test('makes the answer unknown for an address in the nodes’ network', async () => {
    const ask = (to: string) =>
      answerFirewallQuestion(readerFor(unlocated), { from: 'browser', to, protocol: 'tcp', port: 22 })
    expect(await ask('192.0.2.101')).toMatchObject({ answer: 'unknown' })
    expect(await ask('198.51.100.7')).toMatchObject({ answer: 'yes' })
  })
})

test('SSH is not said to get through while it is closed for the user', async () => {
  const situation = combine(protectedCluster, { input: { macro: 'Ping' } })
  const passes = async (more: Situation) =>
    (await planIn('firewall-rule-create', combine(situation, more))).plan.checks.some(({ id }) => id === 'firewall-ssh')
  expect([await passes({}), await passes(remote)]).toEqual([true, false])
})

test('enabling a card is checked again before the write', async () => {
  const closed = combine(protectedCluster, inGuest, cardOff)
  const act = pveshAct('PUT /nodes/{node}/{kind}/{vmid}/config', {
    path: { node: 'alder', kind: 'qemu', vmid: 101 },
    parameters: { net0: 'virtio,bridge=vmbr0,firewall=1' },
  })
  const [step] = withSafetyChecks(
    [
      {
        id: 'write',
        title: say('firewall.step-options'),
        act,
        guard: async () => null,
        verify: async () => null,
        undo: 'nothing-to-undo',
      },
    ],
    {},
  )
  const says = await step?.guard?.(readerFor(closed))
  expectReason(says ? [says] : [], 'firewall.cuts')
})

const dropLab = combine(protectedCluster, dc({ 'alias.lab': '192.0.2.99' }), { input: { ...drop, source: 'lab' } })
testChecks('firewall-rule-create', dropLab, [
  ['it cuts the user', { input: { source: '192.0.2.30' } }, 'firewall.cuts'],
  ['the user cannot see all nodes', { may: (path) => path !== '/nodes/beech' }, 'firewall.needs-audit'],
  ['it may cut corosync', { input: { source: '+sdn/net-all', proto: 'udp' } }, 'firewall.may-cut'],
])
testGuard('firewall-rule-create', 'write-1', dropLab, [
  ['the alias names the user', dc({ 'alias.lab': '192.0.2.30' }), 'firewall.cuts'],
  ['a rule was added', dc({ 'alias.lab': '192.0.2.99', rules: vpn }), 'firewall.changed'],
])
testUndoGuard(
  'firewall-rule-create',
  'write-1',
  { ...combine(protectedCluster, { input: { source: '10.8.0.0/24' } }), atStep: dc({ rules: vpn }) },
  [
    ['the user depends on the rule', remote, 'firewall.cuts'],
    ['the rule has shifted', dc({ rules: `IN SSH(ACCEPT)\n${vpn}` }), 'firewall.changed'],
  ],
)

test('the whole firewall is only enabled by a plan, not by an undo', async () => {
  const { plan } = await planIn('firewall-switch', combine(protectedCluster, { input: { enable: false } }))
  expect(plan.steps).toMatchObject([{ undo: { possible: false } }])
})

const enabling = combine(protectedCluster, off, { input: { enable: true } })
const put = (enable: number) => `PUT /cluster/firewall/options enable=${enable}`
testCalls('firewall-switch', enabling, [
  ['all nodes use iptables', {}, [put(2), put(1)]],
  ['a node uses nftables', firewallOf('nodes', { nftables: '1' }), [put(1)]],
])
testGuard('firewall-switch', 'trial', enabling, [
  ['a rule drops everything', dc({ enable: '0', rules: 'IN DROP' }), 'firewall.cuts'],
])
const inTrial = (time: number) => ({ ...dc({ enable: '1000' }), 'GET /nodes/{node}/time': { time } })
testGuard('firewall-switch', 'keep', { ...enabling, atStep: inTrial(1030) }, [
  ['the trial has ended', off, 'firewall.trial-over'],
])
testVerify('firewall-switch', 'access', enabling, [
  ['the rules may not be applied yet', inTrial(1009), 'fails'],
  ['they are applied', inTrial(1015), 'succeeds'],
  ['a new connection fails', { ...inTrial(1015), 'firewall.connectableNodes': [] }, 'fails'],
  ['a node has left', { ...inTrial(1015), cedar: { online: false } }, 'fails'],
])
