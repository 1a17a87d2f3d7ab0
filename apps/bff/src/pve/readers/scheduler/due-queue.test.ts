import { expect, test } from 'vitest'
import { createDueQueue } from './due-queue.ts'

function setUp(due: number[], watched = false) {
  const world = { now: 1_000_000, lookups: 0, clusterState: {}, due: new Set(due) }
  const next = createDueQueue<number>({
    clock: { now: () => world.now, monotonic: () => world.now, sleep: () => Promise.resolve() },
    watched: () => watched,
    clusterState: () => world.clusterState,
    listDue() {
      world.lookups += 1
      return [...world.due]
    },
    isDue: (turn) => world.due.has(turn),
    nodeOf: (turn) => String(turn % 10),
  })
  const take = () => {
    const turn = next()
    if (turn !== null) world.due.delete(turn)
    return turn
  }
  return { world, take }
}

test('what is due comes in its order, and is looked up once', () => {
  const { world, take } = setUp([3, 1, 2])
  expect([take(), take(), take(), take(), take()]).toEqual([3, 1, 2, null, null])
  expect(world.lookups).toBe(1)
})

test('with no page open, the requests to one node are sent together', () => {
  const { take } = setUp([11, 22, 31, 42])
  expect([take(), take(), take(), take()]).toEqual([11, 31, 22, 42])
  const seen = setUp([11, 22, 31, 42], true)
  expect([seen.take(), seen.take()]).toEqual([11, 22])
})

test('due readings are looked up again after a new cluster state or a minute', () => {
  const { world, take } = setUp([])
  expect(take()).toBeNull()
  world.due.add(4)
  expect(take()).toBeNull()
  world.clusterState = {}
  expect(take()).toBe(4)
  world.due.add(5)
  world.now += 60_000
  expect(take()).toBe(5)
})

test('with no page open, a new cluster state is ignored until the queue is empty', () => {
  const { world, take } = setUp([1, 2])
  expect(take()).toBe(1)
  world.clusterState = {}
  expect([take(), world.lookups]).toEqual([2, 1])
  expect([take(), world.lookups]).toEqual([null, 2])
  const seen = setUp([1, 2], true)
  expect(seen.take()).toBe(1)
  seen.world.clusterState = {}
  expect([seen.take(), seen.world.lookups]).toEqual([2, 2])
})

test('leaves out what was read in the meantime, and forgets nothing of a long list', () => {
  const all = Array.from({ length: 1000 }, (_, index) => index)
  const { world, take } = setUp(all, true)
  expect(take()).toBe(0)
  world.due.delete(1)
  expect(take()).toBe(2)
  const rest = new Set<number | null>()
  for (let turn = take(); turn !== null; turn = take()) rest.add(turn)
  expect(rest.size).toBe(997)
})
