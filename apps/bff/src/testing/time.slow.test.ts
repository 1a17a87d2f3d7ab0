import { afterAll, beforeAll, expect, test } from 'vitest'
import { cluster, openWorld, type RunWorld } from '../changes/runs/testing/world.ts'
import { expectEventually } from './expect-eventually.ts'
import { advanceOneTick } from './time.ts'

let world: RunWorld
beforeAll(async () => void (world = await openWorld('single-node')))
afterAll(() => world.end())

test('a stalled process moves both clocks by one step, like any other', async () => {
  await advanceOneTick()
  const before = world.steward.clock.now()
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)
  await advanceOneTick()
  expect(world.steward.clock.now()).toBe(before + 50)
  expect(await world.simulator.ask('/state')).toMatchObject({ now: (before + 50) / 1000 })
})

test('time passes while a test awaits a call that PVE delays', async () => {
  const before = world.steward.clock.now()
  await expect(world.steward.browser().signIn(cluster, 'root@pam', 'wrong')).rejects.toThrow('sign-in-refused')
  expect(world.steward.clock.now()).toBeGreaterThan(before)
})

test('an expectation that never holds fails after a simulated minute', async () => {
  const before = world.steward.clock.now()
  await expect(expectEventually(() => 1).not.toBe(1)).rejects.toThrow('not to be 1')
  expect(world.steward.clock.now()).toBe(before + 60_000)
})
