import { emptyClusterState } from '@steward/cluster-state'
import { expect, test } from 'vitest'
import { emptyObservations, updateObservations } from './observations.ts'

test.each([
  [[512, 768, 768], 1],
  [[512, 768, 512], undefined],
  [[512, null, 512], undefined],
  [[512, 768, null, 768], 1],
])('after the limits %j, a container’s memory counts as raised at %s', (limits, raisedAt) => {
  const lists = limits.map((memoryMax) => new Map([['101', { id: '101', kind: 'lxc', memoryMax } as never]]))
  let observed = emptyObservations
  for (const [at, guests] of lists.entries())
    observed = updateObservations(observed, { ...emptyClusterState, guests }, at, lists[at - 1])
  expect(observed.stateSince.get('101:memory-raised')).toBe(raisedAt)
})
