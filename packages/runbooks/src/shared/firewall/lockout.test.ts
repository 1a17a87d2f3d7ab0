import { fromVersionSettings, withConfig } from '@steward/verdicts/firewall'
import { expect, test } from 'vitest'
import { accessFrom, firewallOf, protectedCluster } from '../../firewall/testing/situation.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { checkLockout } from './lockout.ts'
import { readRequiredConnections, type Purpose } from './required-connections.ts'

type Settings = Record<string, string>
const configOf = (settings: Settings) => fromVersionSettings({ enable: '1', ...settings }) ?? {}
const hosts = await readerFor(protectedCluster).firewall.hosts()
const withCedar = (more: object): Situation => ({
  'firewall.hosts': {
    ...hosts,
    nodes: hosts.nodes.map((node) => (node.name === 'cedar' ? { ...node, ...more } : node)),
  },
})

/** Takes a firewall through these states, and returns the level and message of one check. */
async function resultOf(id: string, states: Settings[], more: Situation, scope = 'datacenter') {
  const pve = readerFor(combine(protectedCluster, more))
  const checks = await checkLockout(pve, { ...(await pve.firewall.hosts()), configs: {} }, scope, (before) =>
    states.map((state) => withConfig(before, scope, configOf(state))),
  )
  const check = checks.find((candidate) => candidate.id.endsWith(id))
  return check ? `${check.level} ${check.says.key.replace('firewall.', '')}` : 'none'
}

const drop = { rules: 'IN DROP' }
const mayDrop = { rules: 'IN DROP -source +sdn/net-all' }
const dropLab = { rules: 'IN DROP -source lab' }
const offline = withCedar({ isOnline: false })
const inGuest = { ...accessFrom('192.0.2.101', '192.0.2.30'), self: { vmid: 101, node: 'alder' } }
const oldAlias = firewallOf('datacenter', { 'alias.lab': '192.0.2.99' })
const newAlias = [{ 'alias.lab': '192.0.2.1' }]

test.each<[string, string, Settings[], Situation, string, string?]>([
  ['corosync', 'nothing changes', [{}], {}, 'ok passes'],
  ['corosync', 'only the first state cuts it', [drop, {}], {}, 'block cuts'],
  ['corosync', 'only a state in between cuts it', [{}, drop, {}], {}, 'block cuts'],
  ['corosync', 'only a later state may cut it', [{}, mayDrop], {}, 'block may-cut'],
  ['corosync', 'one state may cut it, and one does', [mayDrop, drop], {}, 'block cuts'],
  [
    'corosync',
    'one node is cut, and the others may be',
    [{ rules: `IN DROP -source 192.0.2.3\n${mayDrop.rules}` }],
    {},
    'block cuts',
  ],
  ['corosync', 'one node may be cut', [mayDrop], {}, 'block may-cut', 'node/cedar'],
  ['corosync', 'it was in doubt before', [mayDrop], firewallOf('datacenter', mayDrop), 'warning unchecked'],
  ['corosync', 'a node’s own firewall is off', [{ ...drop, enable: '0' }], {}, 'warning cuts-later', 'node/cedar'],
  [
    'corosync',
    'the whole firewall is off',
    [drop],
    firewallOf('datacenter', { enable: '0' }),
    'warning cuts-later',
    'node/cedar',
  ],
  ['corosync', 'a node drops its output', [{ rules: 'OUT DROP' }], {}, 'block cuts', 'node/cedar'],
  [
    'corosync',
    'an offline node’s last known rule would cut it',
    newAlias,
    { ...offline, ...oldAlias, 'firewall.polled': configOf(dropLab) },
    'block cuts',
  ],
  ['corosync', 'an offline node has no known rule', newAlias, { ...offline, ...oldAlias }, 'ok passes'],
  ['unread', 'a node is offline', [{}], offline, 'warning unread'],
  ['unread', 'all are online', [{}], {}, 'none'],
  ['migration', 'only the first state cuts it', [drop, {}], {}, 'ok passes'],
  ['migration', 'only the last state cuts it', [{}, drop], {}, 'warning cuts'],
  ['migration', 'it may be cut', [mayDrop], {}, 'warning unchecked'],
  ['browser', 'it was closed before', [drop], accessFrom('192.0.2.20', '10.8.0.2'), 'none'],
  ['steward', 'its address is unknown', [drop], accessFrom(null, '192.0.2.30'), 'block cuts'],
  [
    'console',
    'the user gets in against the rules, as through NAT',
    [{}],
    { ...inGuest, ...firewallOf('guest', { rules: 'IN ACCEPT -source 10.0.0.1' }) },
    'block cuts',
    'guest/101',
  ],
  ['source-address', 'Steward’s address is unknown', [{}], accessFrom(null, '192.0.2.30'), 'warning source-unknown'],
  ['source-address', 'it is known', [{}], {}, 'none'],
  [
    'source-address',
    'Steward runs on a node',
    [{}],
    { ...accessFrom(null, '192.0.2.30'), self: { vmid: null, node: 'alder' } },
    'none',
  ],
  [
    'audit',
    'the user cannot see the datacenter',
    [{}],
    { may: (path) => path !== '/' },
    'block needs-audit',
    'node/cedar',
  ],
  ['audit', 'a guest’s owner sees no node', [{}], { may: () => false }, 'none', 'guest/101'],
])('the check of %s if %s', async (...[id, , states, more, expected, scope]) => {
  expect(await resultOf(id, states, more, scope)).toBe(expected)
})

const storage = (row: object): Situation => ({
  'GET /storage': [{ storage: 'nas', nodes: 'cedar', server: '192.0.2.40', ...row }],
})
const twoLinks: Situation = {
  'firewall.hosts': {
    ...hosts,
    nodes: hosts.nodes.slice(1).map((node, at) => ({ ...node, links: { ...node.links, 1: `10.0.0.${at + 2}` } })),
  },
}
const privateNodeFrom = (browser: string): Situation => ({
  ...accessFrom('10.0.0.20', browser),
  'firewall.hosts': { ...hosts, nodes: hosts.nodes.slice(2).map((node) => ({ ...node, address: '10.0.0.3' })) },
})
const routes = [
  { node: 'alder', source: '192.0.2.20', target: null },
  { node: 'cedar', source: '10.0.0.20', target: '10.0.0.3' },
]

test.each<[Purpose, string, Situation, string, string?]>([
  ['corosync', 'two links', twoLinks, '.2>.3:5405 10.0.0.2>10.0.0.3:5406 .3>.2:5405 10.0.0.3>10.0.0.2:5406'],
  ['browser', 'a VPN’s address', privateNodeFrom('100.64.0.7'), '100.64.0.7>10.0.0.3:8006'],
  ['browser', 'a public address next to that range', privateNodeFrom('100.20.0.7'), 'null>10.0.0.3:8006'],
  ['nodes', 'one changed node', {}, '.1>.3:8006 .2>.3:8006 .3>.1:8006 .3>.2:8006', 'node/cedar'],
  [
    'steward',
    'a second network',
    { 'firewall.access': { routes, browser: null, port: 8088, proxies: [] } },
    '.20>.1:8006 10.0.0.20>10.0.0.3:8006',
  ],
  [
    'console',
    'Steward on a node',
    { ...accessFrom('192.0.2.1', '192.0.2.30'), self: { vmid: null, node: 'alder' } },
    '.30>.1:8088',
  ],
  ['console', 'the node of Steward’s guest', inGuest, '.30>.101:8088', 'node/alder'],
  ['console', 'another node', inGuest, '', 'node/cedar'],
  ['console', 'a proxy', accessFrom('192.0.2.20', '192.0.2.30', ['192.0.2.101']), '.30>.101:443 .101>.20:8088'],
  ['console', 'a local proxy', { ...inGuest, ...accessFrom('192.0.2.101', '192.0.2.30', ['local']) }, '.30>.101:443'],
  ['storage', 'NFS', storage({ type: 'nfs' }), '.3>.40:2049'],
  ['storage', 'SMB', storage({ type: 'cifs' }), '.3>.40:445'],
  ['storage', 'a backup server', storage({ type: 'pbs' }), '.3>.40:8007'],
  ['storage', 'another port', storage({ type: 'pbs', port: 443 }), '.3>.40:443'],
  [
    'storage',
    'a portal with a port',
    storage({ type: 'iscsi', server: undefined, portal: '192.0.2.41:3261' }),
    '.3>.41:3261',
  ],
  ['storage', 'a disabled one', storage({ type: 'nfs', disable: 1 }), ''],
])('the connections for %s with %s', async (purpose, _, more, expected, scope = 'datacenter') => {
  const pve = readerFor(combine(protectedCluster, more))
  const found = (await readRequiredConnections(pve, await pve.firewall.hosts(), scope))
    .filter((connection) => connection.purpose === purpose)
    .map(({ from, to, port }) => `${from.address}>${to.address}:${port}`.replaceAll('192.0.2', ''))
  expect(found.join(' ')).toBe(expected)
})
