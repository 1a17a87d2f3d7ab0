import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { afterEach, expect, test } from 'vitest'
import { cluster, openWorld, params, type RunWorld } from '../../changes/runs/testing/world.ts'
import { createClockJumpDetector } from '../../runtime/clock-jump-detector.ts'
import { callAsRoot, eventually, guestsOf, passTime, testClock } from '../steward.ts'

const hour = 3600
const day = 24 * hour

let world: RunWorld | undefined
afterEach(async () => {
  await world?.end()
  world = undefined
})

async function seesAGuestStop({ root, simulator, steward }: RunWorld) {
  const guests = () => guestsOf(root, cluster).catch(() => [])
  const guest = await eventually(
    async () =>
      (await guests()).find(
        (candidate) => candidate.state === 'running' && candidate.kind === 'qemu' && candidate.ha === null,
      ),
    'a running guest',
  )
  await callAsRoot(simulator, {
    method: 'POST',
    path: `/nodes/${guest.node}/qemu/${guest.vmid}/status/stop`,
  })
  await eventually(async () => {
    steward.clock.jump(1)
    return (await guests()).find(({ vmid }) => vmid === guest.vmid)?.state === 'stopped'
  }, 'the stop to be read')
}

test.each([
  ['back by an hour', [-hour]],
  ['ten days ahead, and corrected', [10 * day, -10 * day]],
])('reading goes on at its usual pace when the clock is set %s', async (_, jumps) => {
  world = await openWorld('healthy')
  const { steward } = world
  for (const [index, jump] of jumps.entries()) {
    steward.clock.setWallClock(jump)
    await eventually(() => {
      steward.clock.jump(1)
      return steward.log().split('the clock was set').length === index + 2
    }, 'the jump to be noticed')
    await world.root.signIn(cluster)
    await seesAGuestStop(world)
  }
  const clusterStatus = await world.root.call('readCluster', { params })
  expect(Math.max(...clusterStatus.parts.map(({ readAt }) => readAt ?? 0))).toBeLessThanOrEqual(
    steward.clock.now() / 1000,
  )
  expect((await world.root.get('/readyz')).status).toBe(200)
})

test('a problem that was waiting for confirmation before the clock was set back is still confirmed', async () => {
  world = await openWorld('home-lab')
  const { steward, root } = world
  const findings = async () => (await root.call('listFindings', { params }).catch(() => ({ rows: [] }))).rows
  const pending = await eventually(async () => (await findings()).find(({ state }) => state === 'pending'), 'a problem')
  steward.clock.setWallClock(-10 * day)
  await eventually(async () => {
    steward.clock.jump(1)
    return (await findings()).find(({ id }) => id === pending.id)?.state === 'open'
  }, 'the confirmation')
})

test('a clock that is set ahead and back adds no restart to the history', async () => {
  world = await openWorld('healthy', 1)
  await passTime(world, 30)
  for (const jump of [400 * day, -400 * day]) {
    world.steward.clock.setWallClock(jump)
    for (let step = 0; step < 6; step += 1) await passTime(world, 10)
  }
  const database = new SQLite(join(world.steward.dataDir, 'steward.db'), { readonly: true })
  const states = database.prepare('select distinct state from history_states').pluck().all()
  database.close()
  expect(states).toContain('running')
  expect(states).not.toContain('restarted')
})

test('when the reading loop stalls, /readyz and the cluster say so until it resumes', async () => {
  const clock = testClock()
  let gate = Promise.resolve()
  world = await openWorld('healthy')
  await world.restart({ ...clock, sleep: (ms, signal) => clock.sleep(ms, signal).then(() => gate) })
  const { root } = world
  await root.signIn(cluster)
  const isReady = async () => (await root.get('/readyz')).status === 200
  await eventually(isReady, 'the first reading')
  const { promise, resolve } = Promise.withResolvers<void>()
  gate = promise
  try {
    await eventually(async () => (clock.jump(30), !(await isReady())), 'the stall')
    expect((await root.get('/readyz')).text).toContain('Reading has stalled')
    expect((await root.call('readCluster', { params })).isStalled).toBe(true)
  } finally {
    resolve()
  }
  await eventually(isReady, 'reading to resume')
  expect((await root.call('readCluster', { params })).isStalled).toBeUndefined()
})

test('retention follows the earliest clock, so that a clock far ahead deletes nothing', () => {
  const clock = testClock()
  let offsets: number[] = []
  const watch = createClockJumpDetector(clock, () => offsets)
  const lagInDays = () => Math.round((clock.now() / 1000 - watch.retentionNow()) / day)
  clock.jump(30 * day)
  expect([watch.takeJump(), lagInDays()]).toEqual([null, 0])
  clock.setWallClock(1000 * day)
  expect([watch.takeJump(), watch.takeJump(), lagInDays()]).toEqual([1000 * day, null, 1000])
  clock.setWallClock(-1000 * day)
  expect([watch.takeJump(), lagInDays()]).toEqual([-1000 * day, 0])
  // The clock was already wrong at the start, which only the nodes show.
  offsets = [-700 * day]
  expect(lagInDays()).toBe(700)
})
