import type { CollectionReply, FindingRow } from '@steward/contracts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { callAsRoot, eventually, clusterStatusOf } from '../../testing/steward.ts'

/** Tests whether a guest that starts on boot is reported as stopped, or is only down briefly. */

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('healthy', 1)
  // The setting that starts a guest with its node is read guest by guest, in real time.
  await eventually(
    async () => (await clusterStatusOf(world.root, cluster)).judgement.complete,
    'the first round of checks',
  )
  await pass(60)
})
afterAll(() => world.end())

/** Advances PVE’s and Steward’s time in small steps. Without an open page, tasks are read every 30 seconds. */
async function pass(seconds: number) {
  for (let left = seconds; left > 0; left -= 10) {
    await forward(Math.min(10, left))
    const from = world.steward.clock.now() / 1000 - 1
    await eventually(async () => {
      const { parts } = await clusterStatusOf(world.root, cluster)
      return ['diagnosis', 'tasks'].every((name) =>
        parts.some(({ part, readAt }) => part === name && (readAt ?? 0) >= from - 30),
      )
    }, 'a reading')
  }
}
async function forward(seconds: number) {
  await world.simulator.advance(seconds)
  world.steward.clock.jump(seconds)
}
async function reported(): Promise<string[]> {
  const { rows } = (await world.root.call('listFindings', { params })) as CollectionReply<FindingRow>
  return rows
    .filter(({ rule, state }) => rule === 'guest-down-unexpectedly' && state === 'open')
    .map(({ subject }) => subject.id)
}
const post = (path: string, body: Record<string, string | number> = {}) =>
  callAsRoot(world.simulator, { method: 'POST', path, args: body })

test('a crash is reported after two minutes', async () => {
  await world.simulator.event('guest-set', { vmid: 103, state: 'stopped' })
  await pass(90)
  expect(await reported()).toEqual([])
  // On a busy machine the reading comes some seconds later.
  for (let step = 0; step < 6 && (await reported()).length === 0; step += 1) await pass(30)
  expect(await reported()).toEqual(['103'])
  await post('/nodes/beech/qemu/103/status/start')
  for (let step = 0; step < 10 && (await reported()).length > 0; step += 1) await pass(30)
  expect(await reported()).toEqual([])
})

test('a guest stopped by a backup, a migration or a slow boot of its node is not reported as crashed', async () => {
  const { simulator } = world
  const seconds = 240
  await simulator.event('task-start', { node: 'beech', taskType: 'vzdump', seconds })
  await simulator.event('guest-set', { vmid: 104, lock: 'backup' })
  await simulator.event('guest-set', { vmid: 104, state: 'stopped' })
  await simulator.event('task-start', { node: 'ash', taskType: 'vzmigrate', id: '102', seconds })
  await simulator.event('guest-set', { vmid: 102, state: 'stopped' })
  await simulator.event('guest-set', { vmid: 105, config: { onboot: 0 } })
  await simulator.event('node-power-off', { node: 'chestnut' })
  await pass(60)
  await simulator.event('node-power-on', { node: 'chestnut' })
  await pass(60)
  // Guests that start before it take some time.
  await simulator.event('guest-set', { vmid: 105, config: { onboot: 1 } })
  for (let step = 0; step < 6; step += 1) {
    await pass(30)
    expect(await reported()).toEqual([])
  }
  await simulator.event('guest-set', { vmid: 104, lock: null })
  for (const vmid of [102, 104, 105]) {
    await pass(20)
    await simulator.event('guest-set', { vmid, state: 'running' })
  }
  await pass(60)
  expect(await reported()).toEqual([])
})

test('a guest that stopped while Steward was off is reported only after ten minutes', async () => {
  await world.steward.end(true)
  await world.simulator.event('guest-set', { vmid: 101, state: 'stopped' })
  await forward(60)
  await world.restart(world.steward.clock)
  await world.root.signIn(cluster)
  await pass(400)
  expect(await reported()).toEqual([])
  await pass(300)
  expect(await reported()).toEqual(['101'])
})
