import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { eventually } from '../../../testing/steward.ts'
import { setUpSsh } from '../testing/ssh.ts'
import { cluster, openWorld, type RunWorld } from '../testing/world.ts'

const node = 'beech'
let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 2)
  await setUpSsh(world, node)
})
afterAll(() => world.end())

type Dump = { nodes: { name: string; network: unknown }[] }
const network = async () =>
  (await world.simulator.ask<Dump>('/world')).nodes.find(({ name }) => name === node)?.network ?? null
let before: unknown
beforeEach(async () => {
  before = await network()
})

const stage = (set: object) => world.simulator.event('network-stage', { node, iface: 'vmbr0', set })
const start = async () => {
  const plan = await world.plan('network-apply', { node })
  expect(plan.checks).toContainEqual(expect.objectContaining({ id: 'timer', level: 'ok' }))
  return world.start('network-apply', { node }, { confirm: plan.confirm ?? undefined })
}
const awaitQuestion = (id: number) =>
  eventually(async () => {
    world.steward.clock.jump(1)
    const run = await world.read(id)
    return run.pausedFor === 'confirmation' || run.endedAt !== null ? run : null
  }, 'the question')
async function restartAtQuestion(id: number) {
  await awaitQuestion(id)
  await world.restart(world.steward.clock)
  const database = new SQLite(join(world.steward.dataDir, 'steward.db'), { readonly: true })
  const pause = database.prepare(`select 1 from run_log where run = ? and text = 'paused-sign-in'`)
  await eventually(async () => pause.get(id), 'the run to wait for a sign-in').finally(() => database.close())
}
const confirm = (id: number) =>
  world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'confirm' } })
/** The timer on the node ends, which takes longer than a test should. */
const timerEnds = () => world.simulator.advance(90)
const stepsOf = ({ steps }: { steps: { id: string; state: string }[] }) => steps.map(({ id, state }) => [id, state])

test('a change of the network stays once a user has confirmed it', async () => {
  await stage({ comments: 'house' })
  const { id } = await start()
  const run = await awaitQuestion(id)
  expect(run).toMatchObject({ state: 'paused', may: { confirm: true }, asks: { says: { key: 'network.keep-ask' } } })
  expect(await world.plan('network-apply', { node })).toMatchObject({ busyWith: id, blocked: true })
  await confirm(id)
  const ended = await world.settled(id)
  expect(ended).toMatchObject({ state: 'succeeded', may: { undo: false } })
  expect(JSON.stringify(await network())).toContain('house')
})

test('after a restart, a change can be confirmed right after signing in', async () => {
  await stage({ comments: 'restarted' })
  const { id } = await start()
  await restartAtQuestion(id)
  await world.root.signIn(cluster)
  await confirm(id)
  expect(await world.settled(id)).toMatchObject({ state: 'succeeded' })
  expect(JSON.stringify(await network())).toContain('restarted')
})

test('without a confirmation the node returns to its former settings, and the run says so', async () => {
  await stage({ comments: 'nobody looks' })
  const { id } = await start()
  expect(await awaitQuestion(id)).toMatchObject({ state: 'paused' })
  await timerEnds()
  const ended = await world.settled(id)
  expect(ended).toMatchObject({ state: 'undone', problem: { key: 'network.returned' } })
  expect(stepsOf(ended)).toEqual([
    ['hold', 'undone'],
    ['apply', 'undone'],
    ['keep', 'failed'],
  ])
  expect(await network()).toEqual(before)
})

test('a confirmation after a restart is refused if the node has returned meanwhile', async () => {
  await stage({ comments: 'too late' })
  const { id } = await start()
  await restartAtQuestion(id)
  await timerEnds()
  await world.root.signIn(cluster)
  await expect(confirm(id)).rejects.toThrow('run-decision-late')
  expect(await world.settled(id)).toMatchObject({ state: 'undone', problem: { key: 'network.returned' } })
})

test('a wrong bridge cuts the node off until it takes itself back', async () => {
  await stage({ bridge_ports: '' })
  const { id } = await start()
  await eventually(async () => (await world.read(id)).pausedFor === 'pve', 'the node to be away')
  const away = await world.read(id)
  expect(away.returnsAt).toBeGreaterThanOrEqual(away.startedAt + 90)
  await timerEnds()
  expect(await world.settled(id)).toMatchObject({ state: 'undone', problem: { key: 'network.returned' } })
  expect(await network()).toEqual(before)
  // The node answers over SSH before the cluster lists it as online again.
  await eventually(async () => {
    const { checks } = await world.plan('network-apply', { node })
    return checks.every(({ says }) => says.key !== 'node-power.away')
  }, 'the node to rejoin the cluster')
})

test('who cancels the change gets the former settings at once', async () => {
  await stage({ comments: 'not like this' })
  const { id } = await start()
  await awaitQuestion(id)
  await world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what: 'cancel' } })
  expect(await world.settled(id)).toMatchObject({ state: 'undone' })
  expect(await network()).toEqual(before)
})

test('a reload that fails is rolled back at once', async () => {
  await stage({ comments: 'broken' })
  await world.simulator.event('network-reload-fail', { node })
  const { id } = await start()
  expect(await world.settled(id)).toMatchObject({
    state: 'undone',
    problem: { params: { cause: 'network-reload-failed' } },
  })
  expect(await network()).toEqual(before)
})
