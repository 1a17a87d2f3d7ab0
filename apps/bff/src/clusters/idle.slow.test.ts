import { expect, onTestFinished, test, vi } from 'vitest'
import { cluster, openWorld } from '../changes/runs/testing/world.ts'
import { passTime } from '../testing/time.ts'

// A request for a view counts as a client, for which the metrics of all guests are applied at every poll.
test('periodic jobs request no view of the cluster', async () => {
  const world = await openWorld('single-node')
  onTestFinished(() => world.end())
  const spies = (['clusterView', 'clusterViewWith', 'terminalView'] as const).map((name) =>
    vi.spyOn(world.steward.registry.get(cluster), name),
  )
  for (let step = 0; step < 3; step += 1) await passTime(world, 300)
  for (const spy of spies) expect(spy).not.toHaveBeenCalled()
})
