import { expect, test } from 'vitest'
import { PveUnreachable } from '../reader/errors.ts'
import { readerFor } from '../testing/situation.ts'
import type { Json } from '../text.ts'
import { clusterJoin } from './join.ts'
import { lostSettings, lostStorages } from './join-readings.ts'

type Fields = Readonly<Record<string, Json>>
const addressOf = (address: string, more: Fields = {}) => ({
  address,
  prefix: address.includes(':') ? 64 : 24,
  on: 'vmbr0',
  gateway: true,
  changes: false,
  ...more,
})
const member = (name: string, links: Fields) => ({
  name,
  votes: 1,
  links,
  address: Object.values(links)[0] ?? null,
  fingerprint: 'AA',
  online: true,
})
const joining = (more: Fields = {}) => ({
  name: 'pve2',
  version: '9.2.11',
  ahead: 0,
  member: null,
  corosync: 'stopped',
  addresses: [addressOf('10.0.0.2')],
  guests: [],
  former: false,
  filed: [],
  inHostsFile: null,
  luggage: null,
  storages: [],
  restricted: [],
  settings: {},
  reaches: true,
  reached: true,
  ...more,
})
const readings = (more: Fields = {}) => ({
  cluster: 'home',
  quorate: true,
  members: [member('pve1', { 0: '10.0.0.1' })],
  peer: 'pve1',
  versions: { pve1: '9.2.11' },
  qdevice: null,
  password: 'fits',
  joining: joining(),
  away: null,
  left: [],
  others: [],
  ...more,
})
const input = {
  address: '10.0.0.2',
  port: 8006,
  fingerprint: 'BB',
  password: 'a',
  bring: false,
  others: [] as string[],
  clusterPassword: 'b',
}

/** The names of the checks that fail. */
const against = (more: Fields) =>
  Object.fromEntries(
    clusterJoin
      .checks(input, readings(more))
      .filter(({ level }) => level !== 'ok')
      .map(({ id, level }) => [id, level]),
  )
const linksOf = (more: Fields) => {
  const act = clusterJoin.steps(input, readings(more), () => {
    throw new Error('nothing is known yet')
  })[0]?.act
  return act?.kind === 'pve' ? Object.entries(act.parameters).filter(([key]) => key.startsWith('link')) : null
}

test('an empty node of the same version joins with its address in the network of the link', () => {
  expect(against({})).toEqual({})
  expect(linksOf({})).toEqual([['link0', '10.0.0.2']])
})

test('a node is not called empty if files of former members’ guests remain on it', () => {
  const filed = [101]
  expect(against({ joining: joining({ filed }) })).toEqual({ filed: 'block' })
  const ids = clusterJoin.checks(input, readings({ joining: joining({ filed }) })).map(({ id }) => id)
  expect(ids).not.toContain('guests')
})

test('names are compared as a whole and with their case', () => {
  expect(against({ joining: joining({ name: 'pve10' }) })).toEqual({ name: 'warning' })
  expect(against({ joining: joining({ name: 'PVE1' }) })).toEqual({ name: 'block' })
  expect(against({ left: ['web'] })).toEqual({ name: 'block' })
})

test('each link gets an address of its own network, over IPv6 too', () => {
  const members = [member('pve1', { 0: 'fd00:1::1', 1: '10.9.0.1' })]
  const addresses = [addressOf('10.9.0.2'), addressOf('fd00:1::2')]
  expect(linksOf({ members, joining: joining({ addresses }) })).toEqual([
    ['link0', 'fd00:1::2'],
    ['link1', '10.9.0.2'],
  ])
  expect(against({ members, joining: joining({ addresses: addresses.slice(0, 1) }) })).toEqual({ link0: 'block' })
  expect(against({ joining: joining({ addresses: [addressOf('10.0.0.1')] }) })).toEqual({ link0: 'block' })
  expect(against({ joining: joining({ addresses: [addressOf('10.0.0.2', { changes: true })] }) })).toEqual({
    link0: 'warning',
  })
})

test('a link that is configured by a host name belongs to the network of the node’s address', () => {
  const members = [{ ...member('pve1', { 0: 'pve1.home.arpa' }), address: '10.0.0.1' }]
  expect(linksOf({ members })).toEqual([['link0', '10.0.0.2']])
})

test('nodes that join together know about each other', () => {
  const both = { ...input, others: [`10.0.0.3 8006 ${'CC:'.repeat(31)}CC`] }
  const third = (more: Fields) => ({ joining: joining({ name: 'pve3', ...more }), away: null, left: [] })
  const checks = (more: Fields) =>
    clusterJoin
      .checks(both, readings({ others: [third(more)] }))
      .flatMap(({ id, level }) => (level === 'ok' ? [] : [id]))
  const addresses = [addressOf('10.0.0.3')]
  expect(checks({ addresses })).toEqual([])
  expect(checks({ addresses, name: 'pve2' })).toEqual(['name-2'])
  expect(checks({})).toEqual(['link0-2'])
  const steps = clusterJoin.steps(both, readings({ others: [third({ addresses })] }), () => {
    throw new Error('nothing is known yet')
  })
  expect(steps.map(({ id }) => id)).toEqual(['join-pve2', 'seen-pve2', 'join-pve3', 'seen-pve3'])
  expect(steps[2]?.act).toMatchObject({
    parameters: { hostname: '10.0.0.1' },
    at: { stranger: { address: '10.0.0.3' } },
  })
})

test('eight links in one network take eight addresses', () => {
  const numbers = [0, 1, 2, 3, 4, 5, 6, 7]
  const members = [member('pve1', Object.fromEntries(numbers.map((number) => [number, `10.0.0.1${number}`])))]
  const addresses = numbers.map((number) => addressOf(`10.0.0.2${number}`))
  expect(linksOf({ members, joining: joining({ addresses }) })).toEqual(
    numbers.map((number) => [`link${number}`, `10.0.0.2${number}`]),
  )
})

test.each<[Fields, Fields]>([
  [{ version: '8.4.1' }, { version: 'block' }],
  [{ version: '9.1.2' }, { version: 'warning' }],
  [{ ahead: -3600 }, { clock: 'block' }],
  [{ corosync: 'running' }, { member: 'block' }],
  [{ member: 'other' }, { member: 'block' }],
  [{ guests: [{ vmid: 100, name: 'web' }] }, { guests: 'block' }],
  [
    { reached: false, reaches: null },
    { reached: 'block', reaches: 'warning' },
  ],
  [{ storages: ['tank'] }, { storages: 'warning' }],
  [{ restricted: ['tank'] }, { restricted: 'warning' }],
  [{ settings: { users: ['mia@pve'], jobs: ['nightly'] } }, { users: 'warning', jobs: 'warning' }],
])('reads what the joining node is: %j', (more, expected) => {
  expect(against({ joining: joining(more) })).toEqual(expected)
})

test('a storage is reported as lost only if the cluster has no such storage at the same place', () => {
  const at = (storage: string, place: string, nodes: string[] | null = null) => ({
    storage,
    place,
    nodes,
    content: [],
    chained: false,
  })
  const own = [at('local', 'dir|/var'), at('vault', 'dir|/vault'), at('tank', 'dir|/tank'), at('nas', 'dir|/a')]
  const cluster = [
    at('local', 'dir|/var'),
    at('vault', 'dir|/vault'),
    at('tank', 'dir|/tank', ['pve1']),
    at('nas', 'b'),
  ]
  expect(lostStorages('pve2', own, cluster)).toEqual({ storages: ['nas'], restricted: ['tank'] })
})

test('everything that the cluster’s files replace is listed, unless the cluster has it too', () => {
  const none = { users: ['root@pam'], groups: [], roles: [], permissions: [], pools: [], jobs: [] }
  const own = { ...none, users: ['root@pam', 'mia@pve'], pools: ['team', 'lab'], permissions: ['mia@pve PVEAdmin /'] }
  expect(lostSettings(own, { ...none, pools: ['team'] })).toEqual({
    users: ['mia@pve'],
    permissions: ['mia@pve PVEAdmin /'],
    pools: ['lab'],
  })
})

test('the impact names the node by its address if its name is not known', () => {
  const { says } = clusterJoin.impact(input, readings({ joining: null, away: 'wrong password' }))
  expect(says?.params).toEqual({ node: '10.0.0.2' })
})

test('with two other members, the step’s title says "both"', () => {
  const titleWith = (count: number) => {
    const members = Array.from({ length: count }, (_, at) => member(`old${at}`, { 0: `10.0.0.${10 + at}` }))
    const steps = clusterJoin.steps(input, readings({ members, peer: 'old0' }), () => {
      throw new Error('not known yet')
    })
    return steps.find(({ id }) => id === 'seen-pve2')?.title.key
  }
  expect([1, 2, 3].map(titleWith)).toEqual(['join.seen-step', 'join.seen-step-both', 'join.seen-step'])
})

test('a join is not done until the node answers within the cluster', async () => {
  const step = clusterJoin
    .steps(input, readings({ joining: joining({ name: 'cedar' }) }), () => {
      throw new Error('not known yet')
    })
    .at(-1)
  const early = readerFor({
    'node.version': () => {
      throw new PveUnreachable('certificate verify failed')
    },
  })
  expect(await step?.verify(early, null)).toMatchObject({ key: 'join.no-certificate' })
  expect(await step?.verify(readerFor({}), null)).toBeNull()
})

test('each joining node is locked, so that no other run shuts it down', () => {
  expect(clusterJoin.locks?.(input, readings({ others: [{ joining: joining({ name: 'pve3' }) }] }))).toEqual([
    { kind: 'node', id: 'pve2' },
    { kind: 'node', id: 'pve3' },
  ])
})
