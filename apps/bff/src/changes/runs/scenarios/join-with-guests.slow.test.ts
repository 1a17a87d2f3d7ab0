import { afterAll, beforeAll, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../testing/world.ts'

const password = 'steward-demo'
let world: RunWorld
beforeAll(async () => {
  world = await openWorld('joinable')
  await world.simulator.event('cluster-create', { node: 'first', name: 'home' })
  await world.simulator.event('guest-set', { vmid: 101, node: 'second', disksOn: 'second' })
})
afterAll(() => world.end())

const joining = () => {
  const { host = '', port = 0, fingerprint = '' } = world.simulator.nodes.find(({ name }) => name === 'second') ?? {}
  return { address: host, port, fingerprint, password, clusterPassword: password, bring: true }
}
const containersOn = (allowed: boolean) =>
  world.simulator.event('storage-set', { storage: 'local-lvm', content: allowed ? 'images,rootdir' : 'images' })
const notRestored = async () => {
  world.steward.clock.jump(2)
  const { rows } = await world.root.call('listFindings', { params })
  return rows.find(({ rule, resolvedAt }) => rule === 'guest-not-restored' && resolvedAt === null)
}
const decide = async (id: number, what: 'retry' | 'undo') => {
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })
  return world.settled(id)
}

test('a container that fits on no storage of the cluster prevents its node from joining', async () => {
  // Steward first has to learn the addresses of a new cluster.
  const plan = () => world.plan('cluster-join', joining()).catch(() => null)
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await plan())?.blocked === false
  }, 'a cluster that can be joined')
  await containersOn(false)
  const { blocked, checks } = await world.plan('cluster-join', joining())
  expect(blocked).toBe(true)
  expect(checks.filter(({ level }) => level === 'block').map(({ id }) => id)).toEqual(['content-101'])
  await containersOn(true)
})

test('a container that cannot be restored after the join is named until it is back, and undo explains that', async () => {
  const { id, plan } = await world.start('cluster-join', joining(), { confirm: 'second' })
  expect(plan.steps.map((step) => step.id)).toContain('remove-second-101')
  await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).steps.some((step) => step.id === 'remove-second-101' && step.state === 'done')
  }, 'the container to be removed')
  await containersOn(false)
  const failed = await world.settled(id)
  expect(failed.problem).toMatchObject({ key: 'bring.not-back-refused', params: { name: 'pihole' } })
  expect(failed.steps.filter(({ state }) => state === 'failed').map((step) => step.id)).toEqual(['restore-second-101'])
  expect(await eventually(notRestored, 'the missing guest to be reported')).toMatchObject({
    severity: 'critical',
    params: { name: 'pihole', vmid: 101, node: 'second', here: 1 },
  })

  const undone = await decide(id, 'undo')
  expect(undone).toMatchObject({ state: 'needs-attention', problem: { key: 'bring.not-back' } })
  expect(undone.steps.find((step) => step.id === 'remove-second-101')?.state).toBe('undo-failed')

  await containersOn(true)
  expect(await decide(id, 'retry')).toMatchObject({ state: 'succeeded' })
  await eventually(async () => (await notRestored()) === undefined, 'the problem to be over')
  await eventually(async () => {
    const { rows } = await world.root.call('listGuests', { params })
    return rows.some(({ vmid, name, node }) => vmid === 101 && name === 'pihole' && node === 'second')
  }, 'the container on its node')
})

test('with a second factor on both sides, a connected node joins by one command, and brings its guest', async () => {
  await world.end()
  world = await openWorld('joinable')
  await world.run('cluster-create', { name: 'home', link0: '192.168.1.11' })
  await world.simulator.event('guest-set', { vmid: 101, node: 'second', disksOn: 'second' })
  const { address: host, port, fingerprint: trust } = joining()
  const { id: connection } = await world.root.call('createConnection', { body: { host, port, trust, name: 'second' } })
  await world.root.call('makeReader', {
    params: { cluster: connection },
    body: { username: 'root', realm: 'pam', password },
  })
  await world.root.signIn(connection)
  await world.simulator.ask('/world', {
    access: { users: [{ userid: 'root@pam', password, totpSecret: 'KRSXG5CTMVRXEZLU' }] },
  })
  // The sign-in to another machine does not count.
  for (const other of [cluster, 'unknown']) {
    const { checks } = await world.plan('cluster-join', { ...joining(), connection: other })
    expect(checks.find(({ level }) => level === 'block')?.says.key).toBe('join.own-second-factor')
  }

  const { id } = await world.start('cluster-join', { ...joining(), connection }, { confirm: 'second' })
  const [command] = await eventually(async () => {
    world.steward.clock.jump(1)
    return (await world.read(id)).manual?.commands
  }, 'the manual step')
  await world.simulator.ask('/terminal', { node: 'second', line: command?.kind === 'other' && command.lines[0] })
  const { state, steps } = await world.settled(id)
  expect([state, steps.find((step) => step.id === 'restore-second-101')?.state]).toEqual(['succeeded', 'done'])
})
