import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, type RunWorld } from '../testing/world.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('broken-everything')
})
afterAll(() => world.end())

test('a guest that HA cannot start again is reported as soon as HA gives up', async () => {
  const { clock } = world.steward
  const began = clock.now()
  const run = await world.run('ha-clear-error', { vmid: 118, wanted: 'started' })
  expect(run).toMatchObject({ state: 'needs-attention', problem: { key: 'ha-error.again' } })
  // HA needs some seconds for each of the two states.
  expect(clock.now() - began).toBeLessThan(120_000)
})
