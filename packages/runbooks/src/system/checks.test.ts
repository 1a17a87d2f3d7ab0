import { expect, test } from 'vitest'
import { validationMessages } from '../form/form.ts'
import { findRunbook } from '../registry.ts'
import { noQuorum } from '../testing/rows.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testCalls, testWarnings } from '../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'
import { findTimeZone } from './zone-names.ts'

const node = 'alder'
const offline: Row = ['the node is offline', { alder: { online: false } }, 'system.offline']

test.each([
  ['node-hosts', { data: '127.0.1.1 alder' }, 'hosts.no-address'],
  ['node-hosts', { data: '0:0:0:0:0:0:0:1 alder' }, 'hosts.no-address'],
  ['node-hosts', { data: '192.0.2.1 alder.home.arpa # alder' }, 'hosts.no-address'],
  ['node-hosts', { data: '192.0.2.1/24 alder' }, 'hosts.invalid'],
  ['node-hosts', { data: '192.0.2 alder' }, 'hosts.invalid'],
  ['node-hosts', { data: '192.0.2.1 alder my_nas' }, 'hosts.invalid'],
  ['node-dns', { servers: '192.0.2.1 192.0.2.2 192.0.2.3 192.0.2.4' }, 'dns.servers-help'],
  ['node-dns', { servers: '192.0.2.1/24' }, 'dns.servers-help'],
  ['ha-rule-edit', { comment: '阁楼' }, 'ha.comment-rule'],
  ['node-time-zone', { timezone: '+02:00' }, 'zone.rule'],
  ['datacenter-options', { httpProxy: 'http://me:secret@proxy' }, 'datacenter.httpProxy-help'],
  ['datacenter-options', { migrationNetwork: '10.0.0.1' }, 'datacenter.migrationNetwork-help'],
])('%s refuses %j at its field', (id, input, key) => {
  const schema = findRunbook(id)?.input
  const error = schema?.safeParse({ node, ...input }).error
  expect(schema && error && validationMessages(schema, error)).toMatchObject({ [Object.keys(input).join()]: { key } })
})

const resolver = (more: object = {}): Situation => ({
  'GET /nodes/{node}/dns': { search: 'lan', dns1: '192.0.2.53', dns2: '192.0.2.54', ...more },
})
const dns: Situation = {
  input: { node },
  ...resolver(),
  'cluster.usedAddresses': { used: [{ address: '192.0.2.53', vmid: 101 }], unread: [] },
}
const newDomain = { input: { search: 'home.arpa' } }
testChecks('node-dns', dns, [offline, ['there is no domain', resolver({ search: undefined }), 'dns.needs-search']])
testCalls('node-dns', dns, [
  ['only the domain changes', newDomain, ['PUT /nodes/alder/dns search=home.arpa dns1=192.0.2.53 dns2=192.0.2.54']],
])
const twoDomains: Situation = { input: { search: 'home.arpa lab.test' }, alder: { version: '9.3.1' } }
testCalls('node-dns', dns, [
  [
    'there are two domains',
    twoDomains,
    ['PUT /nodes/alder/dns search=home.arpa lab.test dns1=192.0.2.53 dns2=192.0.2.54'],
  ],
])
testChecks('node-dns', combine(dns, twoDomains), [['PVE is older', { alder: { version: '9.2.11' } }, 'dns.one-search']])
test.each([
  ['9.2.11', 'dns.impact-one-search'],
  ['9.3.1', 'dns.impact'],
])('on PVE %s, the impact of a change to DNS is %s', async (version, key) => {
  const { plan } = await planIn('node-dns', combine(dns, { ...newDomain, alder: { version } }))
  expect(plan.impact.says).toMatchObject({ key })
})
testGuard('node-dns', 'write', combine(dns, newDomain), [
  ['a server is added', resolver({ dns3: '192.0.2.55' }), 'system.changed'],
])
testWarnings('node-dns', dns, [['only a guest is left', { input: { servers: '192.0.2.53' } }, 'dns.only-guests']])

const hosts: Situation = { input: { node, data: '192.0.2.1 ALDER\r\n  192.0.2.9 nas # attic', digest: 'd1' } }
const hostsFile = (data: string): Situation => ({ 'GET /nodes/{node}/hosts': { data, digest: 'd1' } })
const member = { name: 'beech', votes: 1, links: { 0: 'ring-b' }, address: null, fingerprint: null, online: true }
testCalls('node-hosts', hosts, [
  ['PVE would refuse its spelling', {}, ['POST /nodes/alder/hosts data=192.0.2.1 ALDER\n# attic\n192.0.2.9 nas\n']],
])
testChecks('node-hosts', hosts, [
  offline,
  ['it was edited meanwhile', { input: { digest: 'd0' } }, 'hosts.changed'],
  ['the address is mistyped', { input: { data: '192.0.2.11 alder' } }, 'hosts.foreign'],
  [
    'corosync loses a name',
    {
      ...hostsFile('192.0.2.1 alder\n192.0.2.2 ring-b'),
      'cluster.membership': { name: 'home', version: 1, quorate: true, members: [member] },
    },
    'hosts.corosync',
  ],
])

testWarnings('node-hosts', hosts, [
  [
    'it overrides DNS for a name of corosync',
    {
      input: { data: '192.0.2.1 alder\n10.9.9.9 ring-b' },
      'cluster.membership': { name: 'home', version: 1, quorate: true, members: [member] },
    },
    'hosts.corosync-added',
  ],
])

const options = (reply: object): Situation => ({ 'GET /cluster/options': reply })

test.each([
  ['node-hosts', combine(hosts, hostsFile('127.0.1.1 alder')), 'hosts.no-undo'],
  [
    'datacenter-options',
    { input: { httpProxy: null }, ...options({ http_proxy: 'http://me:secret@proxy' }) },
    'datacenter.no-undo',
  ],
] as const)('%s says when it has no undo', async (id, situation, key) => {
  const step = await plannedStep(id, 'write', situation)
  expect(step.undo).toEqual({ notPossible: { key } })
  expect(JSON.stringify(step)).not.toContain('secret')
})

testChecks('datacenter-options', { input: { lowerVmid: 500 } }, [
  noQuorum,
  [
    'PVE lacks the scheduler',
    { input: { scheduler: 'dynamic' }, 'GET /version': { release: '9.1' } },
    'datacenter.no-dynamic',
  ],
  ['no VMID is left', options({ 'next-id': { upper: 500 } }), 'datacenter.empty-range'],
])
testCalls('datacenter-options', options({ crs: { 'ha-rebalance-on-start': 1 }, bwlimit: 'move=5' }), [
  [
    'an option has other parts',
    { input: { scheduler: 'static' } },
    ['PUT /cluster/options crs=ha-rebalance-on-start=1,ha=static'],
  ],
  ['its last part is cleared', { input: { moveLimit: null } }, ['PUT /cluster/options delete=bwlimit']],
  [
    'a network is set',
    { input: { migrationNetwork: '192.0.2.0/24' } },
    ['PUT /cluster/options migration=network=192.0.2.0/24,type=secure'],
  ],
])
testWarnings('datacenter-options', { input: { migrationNetwork: '192.0.2.0/24' } }, [
  ['a node is outside', { input: { migrationNetwork: '192.0.2.0/31' } }, 'datacenter.outside'],
])

test.each([
  ['europe/berlin', 'Europe/Berlin'],
  [' New York', 'America/New_York'],
  ['Etc/UTC', 'UTC'],
  ['Asia/Calcutta', 'Asia/Kolkata'],
  ['kyiv', 'Europe/Kyiv'],
  ['Mars', null],
  ['', null],
])('reads the zone %j as %s', (typed, zone) => {
  expect(findTimeZone(typed)).toBe(zone)
})

testWarnings(
  'node-time-zone',
  {
    input: { node, timezone: 'Asia/Tokyo' },
    jobs: { elsewhere: { schedule: '02:00', node: 'beech' }, often: { schedule: '*/30' } },
    'GET /nodes/{node}/time': { timezone: 'UTC' },
    'GET /nodes/{node}/replication': [{ id: '101-0' }],
  },
  [
    ['a backup has a time of day', { jobs: { nightly: { schedule: '02:00' } } }, 'zone.backup-earlier'],
    [
      'a replication has one',
      { input: { timezone: 'Lima' }, 'GET /nodes/{node}/replication': [{ id: '101-0', schedule: 'daily' }] },
      'zone.replication-later',
    ],
  ],
)

testChecks(
  'node-time-sync',
  { input: { node }, 'node.clockOffset': 90, 'GET /nodes/{node}/services': [{ service: 'chrony' }] },
  [
    offline,
    [
      'chrony is not installed',
      { 'GET /nodes/{node}/services': [{ service: 'chrony', 'unit-state': 'not-found' }] },
      'clock.no-service',
    ],
  ],
)
