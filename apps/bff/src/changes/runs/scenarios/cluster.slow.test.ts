import { connect } from 'node:tls'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually } from '../../../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../testing/world.ts'

const password = 'steward-demo'
let world: RunWorld
beforeAll(async () => {
  world = await openWorld('joinable')
})
afterAll(() => world.end())

const joining = () => {
  const { host = '', port = 0, fingerprint = '' } = world.simulator.nodes.find(({ name }) => name === 'second') ?? {}
  return { address: host, port, fingerprint, password, clusterPassword: password }
}
const levels = (checks: readonly { id: string; level: string }[]) =>
  Object.fromEntries(checks.map(({ id, level }) => [id, level]))

test('a single node cannot accept another one', async () => {
  const plan = await world.plan('cluster-join', joining())
  expect(plan.blocked).toBe(true)
  expect(levels(plan.checks)).toMatchObject({ cluster: 'block' })
})

test('a standalone node becomes a cluster, and only once', async () => {
  const wrong = await world.plan('cluster-create', { name: 'home', link0: '10.9.9.9' })
  expect(levels(wrong.checks)).toMatchObject({ link0: 'block' })
  const run = await world.run('cluster-create', { name: 'home', link0: '192.168.1.11' })
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded', next: [{ runbook: 'cluster-join', ask: true }] })
  await eventually(
    async () => (await world.root.call('listConnections'))[0]?.name === 'home',
    'the name of the cluster',
  )
  const again = await world.plan('cluster-create', { name: 'other', link0: '192.168.1.11' })
  expect(levels(again.checks)).toEqual({ member: 'block' })
})

test('passwords are checked before anything is changed', async () => {
  const wrong = await world.plan('cluster-join', { ...joining(), clusterPassword: 'wrong' })
  expect(levels(wrong.checks)).toMatchObject({ password: 'block', name: 'ok', reaches: 'ok', reached: 'ok' })
  const unknown = await world.plan('cluster-join', { ...joining(), password: 'wrong' })
  expect(levels(unknown.checks)).toMatchObject({ password: 'ok', node: 'block' })
  expect(JSON.stringify([wrong, unknown])).not.toContain(password)
})

test('the number of nodes cannot change while there is a QDevice', async () => {
  await world.simulator.event('qdevice-setup', {})
  const plan = await world.plan('cluster-join', joining())
  expect(levels(plan.checks)).toMatchObject({ qdevice: 'block' })
  const odd = await world.plan('qdevice-setup', { address: '192.168.1.9' })
  expect(levels(odd.checks)).toMatchObject({ qdevice: 'block', even: 'block' })
  await world.simulator.event('qdevice-remove', {})
})

test('two nodes join across a restart of Steward, and the connection of one becomes part of the cluster’s', async () => {
  const [, second, third] = world.simulator.nodes
  const others = [`${third?.host} ${third?.port} ${third?.fingerprint}`]
  const body = { host: second?.host ?? '', port: second?.port ?? 0, trust: second?.fingerprint ?? '', name: 'second' }
  await world.root.call('createConnection', { body })
  const { id, plan } = await world.start('cluster-join', { ...joining(), others }, { confirm: 'second, third' })
  expect(plan.checks.filter(({ level }) => level === 'block')).toEqual([])
  await world.restart()
  await world.root.signIn(cluster)
  const run = await world.settled(id)
  expect(run, JSON.stringify(run)).toMatchObject({ state: 'succeeded' })
  const connections = await eventually(async () => {
    const all = await world.root.call('listConnections')
    return all.length === 1 && all[0]?.endpoints.length === 3 ? all : null
  }, 'one connection')
  expect(connections[0]?.endpoints.map(({ port }) => port)).toEqual(world.simulator.nodes.map(({ port }) => port))
  const { quorum } = await eventually(async () => {
    world.steward.clock.jump(1)
    const readings = await world.root.call('readCluster', { params })
    return readings.quorum.present === 3 ? readings : null
  }, 'three votes')
  expect(quorum).toMatchObject({ state: 'quorate', expected: 3, needed: 2 })
  // A node replaces its certificate some seconds after it has joined, and Steward learns the new one from the cluster.
  await world.simulator.advance(1)
  const { nodes } = await world.simulator.ask<typeof world.simulator>('/state')
  await eventually(async () => {
    world.steward.clock.jump(1)
    const [connection] = await world.root.call('listConnections')
    return nodes.every(({ fingerprint }, index) => connection?.endpoints[index]?.fingerprint === fingerprint)
  }, 'the new certificates to be trusted')
})

/** A node that joins gets a certificate of the cluster. */
const certificateOf = ({ address: host, port }: { address: string; port: number }) =>
  new Promise<string | null>((done) => {
    const socket = connect({ host, port, rejectUnauthorized: false }, () => {
      done(socket.getPeerCertificate().fingerprint256)
      socket.destroy()
    })
    socket.on('error', () => done(null))
  })

test('a removed node that runs again is called by its name, and must be reinstalled', async () => {
  await world.simulator.event('node-power-off', { node: 'second' })
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.root.call('readCluster', { params })).quorum.present === 2
  }, 'the node to be gone')
  await callAsRoot(world.simulator, { method: 'DELETE', path: '/cluster/config/nodes/second' })
  await world.simulator.event('node-power-on', { node: 'second' })
  const fingerprint = await eventually(() => certificateOf(joining()), 'the node to answer')
  // PVE lists the members that it remembers in a different order each time.
  for (const _ of Array.from({ length: 4 })) {
    world.steward.clock.jump(6)
    const plan = await world.plan('cluster-join', { ...joining(), fingerprint })
    expect(plan.title).toMatchObject({ params: { node: 'second' } })
    expect(plan.checks.filter(({ level }) => level === 'block')).toMatchObject([
      { id: 'member', says: { key: 'join.former', params: { node: 'second' } } },
    ])
    expect(plan.checks.map(({ id }) => id)).not.toContain('name')
  }
})
