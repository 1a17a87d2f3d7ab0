import { expect, onTestFinished, test } from 'vitest'
import { openWorld } from '../testing/world.ts'

test('a locked guest that the poller has not seen yet gets a plan', async () => {
  const world = await openWorld('healthy')
  onTestFinished(() => world.end())
  const node = world.simulator.nodes[0]?.name
  await world.simulator.ask('/world', {
    guests: [{ vmid: 420, name: 'new', node, run: 'stopped', config: { lock: 'clone' } }],
  })
  const { checks } = await world.plan('guest-clear-lock', { vmid: 420 })
  expect(checks).toContainEqual(expect.objectContaining({ id: 'owner', level: 'ok' }))
})
