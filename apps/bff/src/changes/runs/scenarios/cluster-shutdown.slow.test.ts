import type { RunReply } from '@steward/contracts'
import { afterEach, expect, test } from 'vitest'
import { advanceClocks } from '../../../outbound/notifications/testing/helpers.ts'
import { callAsRoot, eventually, guestsOf } from '../../../testing/steward.ts'
import { testTile } from '../../../boards/testing/helpers.ts'
import type { WorldDump } from '../testing/harness-rig.ts'
import { tickUntil } from '../testing/steps.ts'
import { cluster, openWorldOf, params, type RunWorld } from '../testing/world.ts'
import { thin } from './safety/testing.ts'

let world: RunWorld
afterEach(() => world.end())

const names = ['pve1', 'pve2', 'pve3']
const container = (vmid: number, name: string, node: string, more: object = {}) => ({
  vmid,
  type: 'lxc',
  name,
  node,
  ...more,
})
const lab = {
  cluster: { name: 'lab' },
  nodes: names.map((name, at) => ({ name, wakeOnLan: `BC:24:11:00:00:0${at}` })),
  storages: [thin],
  guests: [
    container(101, 'photos', 'pve1'),
    container(102, 'wiki', 'pve2', { config: { onboot: 1, startup: 'order=1' } }),
    container(103, 'games', 'pve3', { config: { onboot: 0 } }),
    container(104, 'old', 'pve2', { run: 'stopped', config: { onboot: 1 } }),
  ],
  ha: { resources: [{ sid: 'ct:101' }] },
}
const asBefore = ['101 running', '102 running', '103 running', '104 stopped']

async function open(description: object, pve = '9.2'): Promise<void> {
  world = await openWorldOf(description, { pve, speed: 40 })
  const endpoints = world.simulator.nodes.map(({ name, host, port }) => ({ node: name, host, port }))
  await world.root.call('updateConnection', { params, body: { endpoints } })
  await world.root.signIn(cluster)
  await eventually(async () => (await guestsOf(world.root, cluster)).length > 0, 'the first reading')
}

async function begin(description: object = lab, pve = '9.2'): Promise<number> {
  await open(description, pve)
  return (await world.start('cluster-shutdown', {}, { confirm: 'lab' })).id
}

async function waitFor<T>(what: string, look: () => Promise<T | false>): Promise<T> {
  return (await tickUntil(world, { ticks: 600, tickSec: 2 }, look)) ?? expect.fail(`timed out waiting for ${what}`)
}
const until = (id: number, what: string, isReached: (run: RunReply) => boolean): Promise<RunReply> =>
  waitFor(what, async () => {
    const run = await world.read(id)
    return isReached(run) && run
  })
const untilOff = (id: number) => until(id, 'all to be off', ({ power }) => power?.phase === 'off')
const untilSettled = (id: number) =>
  until(id, 'the end', ({ endedAt, state }) => endedAt !== null || state === 'needs-attention')
const decide = (id: number, what: 'start-now' | 'cancel' | 'retry' | 'give-up') =>
  world.root.call('decideRun', { params: { cluster, run: String(id) }, body: { what } })

const dump = () => world.simulator.ask<WorldDump>('/world')
const guestStates = async () => (await dump()).guests.map(({ vmid, state }) => `${vmid} ${state}`)
const stepStates = ({ steps }: RunReply) => Object.fromEntries(steps.map(({ id, state }) => [id, state]))
async function boardOf(...vmids: string[]) {
  const body = { name: 'Home', locale: 'en' as const, notices: [], tiles: vmids.map((id) => testTile(id, id, id)) }
  const { power, tiles } = await world.root.call('previewBoard', { body })
  return [power?.state, ...tiles.map(({ state }) => state)]
}
const powerOn = async (...nodes: string[]) => {
  for (const node of nodes) await world.simulator.event('node-power-on', { node })
}

test.each([
  ['9.2', { disarm: 'done', arm: 'done' }],
  ['8.4', { 'ha-stopped-101': 'done', 'ha-started-101': 'done' }],
])('on PVE %s, no node is reset, and Start everything brings back what ran', async (pve, haSteps) => {
  const id = await begin(lab, pve)
  expect((await untilOff(id)).may).toMatchObject({ startNow: true, cancel: false })
  // A watchdog would have started its node again by now.
  await world.simulator.advance(300)
  expect((await dump()).nodes.map(({ power }) => power)).toEqual(['off', 'off', 'off'])
  await decide(id, 'start-now')
  const run = await untilSettled(id)
  expect(run).toMatchObject({ state: 'succeeded', problem: null })
  expect(stepStates(run)).toMatchObject(haSteps)
  expect(await guestStates()).toEqual(asBefore)
  expect(Number((await dump()).guests[3]?.config['onboot'])).toBe(1)
})

test('another user can wake the nodes, but only with the permissions to shut them down', async () => {
  await open(lab)
  await callAsRoot(world.simulator, {
    method: 'PUT',
    path: '/access/acl',
    args: { path: '/', roles: 'Administrator', users: 'mia@pve' },
  })
  const [admin, auditor] = [world.steward.browser(), world.steward.browser()]
  await admin.signIn(cluster, 'mia@pve')
  await auditor.signIn(cluster, 'auditor@pve')
  const { id } = await world.start('cluster-shutdown', {}, { confirm: 'lab' })
  await untilOff(id)
  const wake = { params: { cluster, run: String(id) }, body: { what: 'start-now' as const } }
  await expect(auditor.call('decideRun', wake)).rejects.toThrow('run-unknown')
  await admin.call('decideRun', wake)
  expect(await untilSettled(id)).toMatchObject({ state: 'succeeded' })
})

test('goes on without a sign-in after Steward was off with the nodes, and one node wakes the others', async () => {
  const id = await begin()
  await until(id, 'the nodes to be told', (run) => stepStates(run)['shutdown-pve3'] === 'done')
  await world.restart(undefined, async () => {
    await world.simulator.advance(60)
    await powerOn('pve2')
  })
  await waitFor('the guests', async () => String(await guestStates()) === String(asBefore))
  await world.root.signIn(cluster)
  expect(await untilSettled(id)).toMatchObject({ state: 'succeeded' })
})

test('waits for a sign-in after an outage that has outlasted the ticket', async () => {
  const id = await begin()
  await untilOff(id)
  world.steward.clock.jump(3 * 3600)
  await world.simulator.advance(3 * 3600)
  await powerOn(...names)
  const waiting = await until(id, 'the nodes', (run) => stepStates(run)['tasks'] === 'done' && run.state === 'paused')
  expect(waiting).toMatchObject({ pausedFor: 'sign-in', power: { phase: 'starting' } })
  await world.root.signIn(cluster)
  expect(await untilSettled(id)).toMatchObject({ state: 'succeeded' })
  expect(await guestStates()).toEqual(asBefore)
})

test('a node that stays off holds up only its own guests, which a retry starts', async () => {
  const id = await begin({ ...lab, nodes: names.map((name) => ({ name })) })
  await untilOff(id)
  await powerOn('pve1', 'pve2')
  const stuck = await untilSettled(id)
  expect(stuck).toMatchObject({ problem: { key: 'cluster-shutdown.node-missing', params: { node: 'pve3' } } })
  expect(stepStates(stuck)).toMatchObject({ arm: 'done' })
  expect(await guestStates()).toEqual(asBefore.with(2, '103 stopped'))
  await powerOn('pve3')
  await world.simulator.advance(60)
  const problem = await eventually(async () => {
    await advanceClocks(world, 5)
    const { rows } = await world.root.call('listFindings', { params })
    return rows.find(({ rule }) => rule === 'guest-lost-with-node')
  }, 'a problem for the missing guest')
  expect(problem).toMatchObject({ subject: { id: '103' }, params: { context: 'shutdown' } })
  // Nothing is being started while the run waits, so the household must not be told to wait.
  expect(await boardOf('102', '103')).toEqual([undefined, 'works', 'broken'])
  await decide(id, 'retry')
  expect(await boardOf('102')).toEqual(['starting', 'works'])
  expect(await untilSettled(id)).toMatchObject({ state: 'succeeded' })
  expect(await guestStates()).toEqual(asBefore)
})

test('a guest whose shutdown already hangs is stopped at its timeout, and the nodes go off', async () => {
  const deaf = { vmid: 105, name: 'deaf', node: 'pve2', behaviour: 'ignores-acpi', config: { startup: 'down=40' } }
  await open({ ...lab, guests: [...lab.guests, deaf] })
  await callAsRoot(world.simulator, {
    method: 'POST',
    path: '/nodes/pve2/qemu/105/status/shutdown',
    args: { timeout: 7200 },
  })
  const { id } = await world.start('cluster-shutdown', {}, { confirm: 'lab' })
  const { steps } = await untilOff(id)
  expect(steps.find((step) => step.id === 'force-105')).toMatchObject({ problem: { key: 'cluster-shutdown.forced' } })
})

test('the plan follows settings that were changed in PVE a moment ago', async () => {
  await open({ ...lab, guests: [...lab.guests, container(105, 'spare', 'pve3', { run: 'stopped' })] })
  await advanceClocks(world, 60)
  const set = (vmid: number, args: Record<string, string>) =>
    callAsRoot(world.simulator, { method: 'PUT', path: `/nodes/pve3/lxc/${vmid}/config`, args })
  await set(105, { onboot: '1' })
  await set(103, { startup: 'down=900' })
  const { steps, shutdown } = await world.plan('cluster-shutdown', {})
  expect(steps.map(({ id }) => id)).toContain('hold-105')
  expect(shutdown?.stops.map(({ worstSec }) => worstSec)).toContain(900)
})

test('start at boot is restored when a node returns after the run was aborted', async () => {
  const id = await begin({ ...lab, nodes: names.map((name) => ({ name })) })
  await untilOff(id)
  await powerOn('pve1', 'pve3')
  await untilSettled(id)
  await decide(id, 'give-up')
  const onboot = async () => Number((await dump()).guests[3]?.config['onboot'])
  await advanceClocks(world, 120)
  expect(await onboot()).toBe(0)
  await powerOn('pve2')
  await eventually(async () => {
    await advanceClocks(world, 10)
    return (await onboot()) === 1
  }, 'start at boot')
})

test('a cancel halfway starts the guests again and arms HA', async () => {
  const id = await begin()
  await until(id, 'the first guests', (run) => stepStates(run)['stop-0-pve1'] === 'done')
  await decide(id, 'cancel')
  const run = await untilSettled(id)
  expect(run).toMatchObject({ state: 'cancelled', power: { offSince: null } })
  expect(stepStates(run)).toMatchObject({ 'start-1-pve1': 'done', arm: 'done' })
  expect(await guestStates()).toEqual(asBefore)
})

test('sets and clears noout around the nodes of Ceph', async () => {
  const hosts = names.map((node) => ({ node, osds: 1, monitor: node !== 'pve3' }))
  const id = await begin({ ...lab, ceph: { health: 'HEALTH_OK', hosts } })
  const order = (await untilOff(id)).steps.flatMap((step) => (/^(noout|shutdown-.*)$/.test(step.id) ? step.id : []))
  expect(order).toEqual(['noout', 'shutdown-pve3', 'shutdown-pve1', 'shutdown-pve2'])
  await powerOn(...names)
  const run = await untilSettled(id)
  expect([run.state, stepStates(run)['noout-end']]).toEqual(['succeeded', 'done'])
})

test('a scheduled shutdown covers a guest that was started after it was confirmed', async () => {
  await open(lab)
  const from = Math.floor(world.steward.clock.now() / 1000) + 300
  const { id } = await world.start('cluster-shutdown', {}, { confirm: 'lab', planned: { from, until: from + 3600 } })
  await world.run('guest-power', { vmid: 104, action: 'start' })
  expect((await untilOff(id)).shutdown).toMatchObject({ guests: 4 })
  expect(await world.root.call('listRuns', { params })).toContainEqual(expect.objectContaining({ id, planned: null }))
})
