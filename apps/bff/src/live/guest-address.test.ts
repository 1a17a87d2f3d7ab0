import { afterAll, beforeAll, expect, test } from 'vitest'
import { openWorld, params, type RunWorld } from '../runs/testing.ts'
import { eventually, guestsOf } from '../testing/steward.ts'

let world: RunWorld
beforeAll(async () => {
  world = await openWorld('home-lab')
})
afterAll(() => world.end())

const addressOf = async (vmid: number) =>
  (await guestsOf(world.root, params.cluster)).find((guest) => guest.vmid === vmid)?.address ?? null

test('a list shows an address that a user has read from the agent, and never asks the agent itself', async () => {
  expect(await addressOf(101)).toBeNull()
  await world.simulator.ask('/requests/reset', {})
  await eventually(async () => {
    world.steward.clock.jump(5)
    await world.root.get('/api/clusters/cluster/pve/nodes/alder/qemu/101/agent/network-get-interfaces')
    return (await addressOf(101)) !== null
  }, 'the address of the agent')
  expect(await addressOf(101)).toMatchObject({
    text: expect.stringMatching(/^\d+\.\d+\.\d+\.\d+$/),
    toldAt: expect.any(Number),
  })
  expect(await addressOf(113)).toBeNull()
})
