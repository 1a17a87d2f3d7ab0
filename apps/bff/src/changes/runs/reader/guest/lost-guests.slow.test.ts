import { afterAll, beforeAll, expect, test } from 'vitest'
import { callAsRoot, eventually, guestsOf } from '../../../../testing/steward.ts'
import { cluster, openWorld, params, type RunWorld } from '../../testing/world.ts'
import { ranBeforeNodeLoss, createWasRunningLookup } from '../offline-nodes.ts'
import type { ReaderView } from '../reader-context.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy')
})
afterAll(() => world.end())

const rowOf = async (vmid: number) => (await guestsOf(world.root, cluster)).find((row) => row.vmid === vmid)

test('a guest that was off when its node was lost is not started elsewhere, and the plan says so', async () => {
  await callAsRoot(world.simulator, { method: 'POST', path: '/nodes/beech/qemu/103/status/stop' })
  await eventually(async () => {
    world.steward.clock.jump(2)
    return (await rowOf(103))?.state === 'stopped'
  }, 'the guest to be seen off')
  await world.simulator.event('node-power-off', { node: 'beech' })
  await eventually(async () => {
    world.steward.clock.jump(2)
    return (await rowOf(104))?.unknown === 'node-offline'
  }, 'the node to be lost')

  const guests = [103, 104].map((vmid) => ({ vmid, target: 'ash' }))
  const plan = await world.plan('node-start-elsewhere', { node: 'beech', guests })
  expect(plan.title).toMatchObject({ key: 'elsewhere.title-all', params: { count: 1 } })
  expect(plan.checks[0]).toMatchObject({ says: { key: 'elsewhere.were-off', params: { names: 'files (103)' } } })
  const planned = new Set(plan.checks.flatMap(({ id }) => (id.includes('/') ? [id.split('/')[0]] : [])))
  expect([...planned]).toEqual(['104'])
  const none = await world.plan('node-start-elsewhere', { node: 'beech', guests: guests.slice(0, 1) })
  expect(none.blocked).toBe(true)

  const loss = await world.root.call('readNodeLoss', { params: { ...params, node: 'beech' } })
  expect(loss.guests.map(({ vmid, ran }) => [vmid, ran])).toEqual([
    [103, false],
    [104, true],
  ])
})

test('a guest that was stopped seconds before its node was lost was off, although PVE shows it as running', async () => {
  const row = await rowOf(101)
  if (!row) throw new Error('the guest is gone')
  const task = (type: string, startedAt: number, node = row.node) => ({
    type,
    startedAt,
    node,
    subject: '101',
    state: 'ok',
  })
  const ran = (...tasks: object[]) => {
    const clusterState = { guests: new Map([['101', { ...row, lostWithNode: true }]]), tasks: new Map(tasks.entries()) }
    const poller = { clusterState: () => clusterState, gathered: () => ({ guestConfigs: new Map() }) }
    return createWasRunningLookup(poller as unknown as ReaderView['poller'])('101')
  }
  expect(ran(task('qmstart', 10), task('qmstop', 20))).toBe(false)
  expect(ran(task('qmstop', 10), task('qmstart', 20))).toBe(true)
  expect(ran()).toBe(true)
  // The guest was moved and started since, and the tasks of its current node were lost with it.
  expect(ran(task('qmstop', 20, 'chestnut'))).toBe(true)
})

test('if the earlier state is not known, the start at boot decides', async () => {
  const row = await rowOf(101)
  if (!row) throw new Error('the guest is gone')
  const unseen = { ...row, rawState: 'unknown' }
  expect([true, false, undefined].map((atBoot) => ranBeforeNodeLoss(unseen, atBoot))).toEqual([true, false, null])
  // A known state counts more.
  expect(ranBeforeNodeLoss({ ...row, rawState: 'stopped' }, true)).toBe(false)
  expect(ranBeforeNodeLoss({ ...row, rawState: 'running' }, false)).toBe(true)
  expect(ranBeforeNodeLoss({ ...row, rawState: 'stopped', lostWithNode: true }, false)).toBe(true)
})
