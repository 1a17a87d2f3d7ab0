import type { RunbookId } from '@steward/contracts'
import { expect, test } from 'vitest'
import { describeRule } from '../shared/firewall/wording.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, testChecks, testGuard } from '../testing/tables.ts'
import { accessFrom, firewallOf, idOf, protectedCluster } from './testing/situation.ts'

const dc = (settings: Record<string, string>) => firewallOf('datacenter', settings)
const off = (rules?: string) => dc({ enable: '0', ...(rules && { rules }) })
const { nodes } = await readerFor(protectedCluster).firewall.hosts()
const cephRule = 'IN Ceph(ACCEPT) -source 192.0.2.0/24,10.9.0.0/24'
const replyRule = 'IN ACCEPT -source 192.0.2.0/24,10.9.0.0/24 -proto tcp -sport 3300,6789,6800:7300 -dport 32768:60999'
const publicOnly = off(`IN Ceph(ACCEPT) -source 192.0.2.0/24\n${replyRule}`)
const osdsOn = (...names: (string | null)[]): Situation => ({
  'safety.cephDaemons': names.map((node, id) => ({ kind: 'osd', id: String(id), node })),
})
const withCeph = combine(protectedCluster, osdsOn('beech', 'cedar'), {
  'GET /storage': [{ storage: 'pool', type: 'rbd' }],
  'GET /nodes/{node}/ceph/mon': [{ addr: '192.0.2.1:6789/0' }],
  'GET /nodes/{node}/ceph/cfg/raw': '[global]\n\tcluster network = 10.9.0.1/24\n\tpublic_network = 192.0.2.1/24\n',
  'firewall.hosts': {
    guests: [],
    nodes: nodes.map((node, at) => ({
      ...node,
      interfaces: [...node.interfaces, { names: ['eno2'], cidr: `10.9.0.${at + 1}/24`, hasGateway: false }],
    })),
  },
})
const enabling = combine(withCeph, off(`${cephRule}\n${replyRule}`), { input: { enable: true } })
const cutsDisks = 'firewall.cuts-disks'

testChecks('firewall-switch', enabling, [
  ['Ceph has no rule', off(), cutsDisks],
  ['the replies on its open connections have none', off(cephRule), 'firewall.cuts-open'],
  ['the monitors’ replies have none', off(`${cephRule}\n${replyRule.replace('3300,6789,', '')}`), 'firewall.cuts-open'],
  ['its cluster network has none', publicOnly, cutsDisks],
  ['its daemons are unknown', { ...publicOnly, 'safety.cephDaemons': null }, cutsDisks],
  ['an OSD may be anywhere', { ...publicOnly, ...osdsOn(null) }, cutsDisks],
  ['only one node has OSDs', { ...publicOnly, ...osdsOn('cedar') }, null],
  ['the monitor is closed', off('IN ACCEPT -proto tcp -dport 6800:7300'), cutsDisks],
  ['most ports of the OSDs are closed', off('IN ACCEPT -proto tcp -dport 3300,6789,6800'), cutsDisks],
  ['a host without a monitor is closed', off(`IN Ceph(DROP) -dest 192.0.2.3\n${cephRule}`), cutsDisks],
])
test('the rule for replies can be removed once the firewall is on', async () => {
  const situation = combine(withCeph, dc({ rules: `${replyRule}\n${cephRule}` }), { input: { id: idOf(replyRule) } })
  expect((await planIn('firewall-rule-remove', situation)).plan.blocked).toBe(false)
})
testGuard('firewall-switch', 'trial', enabling, [['the rule for Ceph is gone', off(), cutsDisks]])

const dropNfs = combine(protectedCluster, {
  input: { scope: 'node/beech', type: 'out', action: 'DROP', proto: 'tcp', dport: '2049' },
})
const usedByBeech: Situation = { 'firewall.nodesUsing': ['beech'] }
testChecks('firewall-rule-create', dropNfs, [
  ['a guest of that node runs from the storage', usedByBeech, cutsDisks],
  ['only a guest of another node does', { 'firewall.nodesUsing': ['alder'] }, null],
])

const nftables = combine(protectedCluster, firewallOf('nodes', { nftables: '1' }))
const old: Situation = {
  'GET /nodes/{node}/apt/versions': [{ Package: 'proxmox-firewall', OldVersion: '1.1.2', Version: '1.2.3' }],
}
const unknown: Situation = { 'GET /nodes/{node}/apt/versions': [] }
const addSet = combine(nftables, { input: { name: 'management', addresses: '10.8.0.2' } })
const localRule = { proto: 'tcp', dport: '22,3128,5900:5999,8006', source: '192.0.2.0/24' }

/** Each row lists the connections whose checks block. */
const testCuts = (runbook: RunbookId, situation: Situation, rows: [string, Situation, string][]) =>
  test.each(rows)(`${runbook} if %s`, async (_, change, expected) => {
    const { checks } = (await planIn(runbook, combine(situation, change))).plan
    expect(checks.flatMap(({ id, level }) => (level === 'block' ? id.replace('firewall-', '') : [])).join(' ')).toBe(
      expected,
    )
  })

testCuts('firewall-ipset-create', addSet, [
  ['nftables is current', {}, ''],
  ['nftables is old', old, 'nodes steward browser'],
  ['its version is unknown', unknown, 'nodes steward browser'],
  ['the set is empty for a moment', { ...old, input: { addresses: '192.0.2.0/24' } }, 'nodes steward browser'],
  ['the set has another name', { ...old, input: { name: 'vpn' } }, ''],
  ['the old nftables is not used', { ...old, ...firewallOf('nodes') }, ''],
  [
    'a rule allows the network',
    { ...old, ...dc({ rules: 'IN ACCEPT -source 192.0.2.0/24 -proto tcp -dport 8006' }) },
    '',
  ],
])

const remote = accessFrom('192.0.2.20', '10.8.0.2')
testCuts('firewall-options', combine(protectedCluster, old, { input: { scope: 'node/beech', nftables: true } }), [
  ['there is no management set', {}, ''],
  ['an old nftables meets a management set', dc({ 'ipset.management': '[m]\n10.8.0.2' }), 'nodes browser'],
  [
    'it ignores the alias that lets the user in',
    { ...accessFrom('192.0.2.20', '192.0.3.9'), ...dc({ 'alias.local_network': '192.0.0.0/16' }) },
    'browser',
  ],
])

test.each<[string, Situation, string]>([
  ['a current', {}, '10.8.0.2'],
  ['an old', old, '10.8.0.2, 192.0.2.0/24'],
  ['an unknown', unknown, '10.8.0.2, 192.0.2.0/24'],
])('keeping access with %s nftables', async (_, version, names) => {
  const { plan } = await planIn(
    'firewall-switch',
    combine(nftables, version, remote, off(), { input: { enable: true, keepAccess: true } }),
  )
  expect(plan.blocked).toBe(false)
  expect(plan.checks.find(({ id }) => id === 'management')?.says.params).toEqual({ names })
})

const forCeph = { macro: 'Ceph', source: '192.0.2.0/24,10.9.0.0/24' }
test.each<[string, RunbookId, Situation, object[]]>([
  ['Ceph', 'firewall-switch', combine(enabling, off()), [forCeph]],
  [
    'Ceph’s open connections',
    'firewall-switch',
    combine(enabling, off(cephRule)),
    [{ proto: 'tcp', sport: '3300,6789,6800:7300', dport: '32768:60999', source: forCeph.source }],
  ],
  [
    'Ceph behind a rule',
    'firewall-switch',
    combine(enabling, off('IN Ceph(DROP)')),
    [{ ...forCeph, above: idOf('IN Ceph(DROP)') }],
  ],
  [
    'a removed rule',
    'firewall-rule-remove',
    combine(withCeph, dc({ rules: cephRule }), { input: { id: idOf(cephRule) } }),
    [],
  ],
  [
    'NFS',
    'firewall-rule-create',
    combine(dropNfs, usedByBeech),
    [{ scope: 'node/beech', type: 'out', proto: 'tcp', dport: '2049', dest: '192.0.2.40' }],
  ],
  ['an old nftables', 'firewall-ipset-create', combine(addSet, old), [localRule]],
  ['an unknown nftables', 'firewall-ipset-create', combine(addSet, unknown), [localRule]],
])('the offer for %s', async (_, runbook, situation, rules) => {
  const { plan } = await planIn(runbook, situation)
  const inputs = rules.map((rule) => ({ scope: 'datacenter', type: 'in', action: 'ACCEPT', ...rule }))
  expect(plan.blocked).toBe(true)
  expect(plan.checks.flatMap(({ instead }) => instead?.input ?? [])).toEqual(inputs)
  for (const input of inputs)
    expect((await planIn('firewall-rule-create', { ...situation, input })).plan.blocked).toBe(false)
})

test('the words of a rule have its source ports', () => {
  const rule = { type: 'in', action: 'ACCEPT', proto: 'tcp', sport: '6800:7300', dport: '32768:60999' }
  expect(JSON.stringify(describeRule(rule))).toContain('TCP 6800:7300 → 32768:60999')
})
