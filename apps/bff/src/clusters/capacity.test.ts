import { expect, test } from 'vitest'
import { serverLoadOf, findCapacityOverload, assertRoomForCluster } from './capacity.ts'

const heapMib = 1024

test('50 clusters with 20,000 guests fit into the heap of a machine with 2 GiB', () => {
  expect(findCapacityOverload({ clusters: 50, guests: 20_000, heapMib })).toBeNull()
  expect(() => assertRoomForCluster({ clusters: 49, guests: 19_999, heapMib })).not.toThrow()
})

test('5,000 guests fit into the smallest default heap', () => {
  expect(findCapacityOverload({ clusters: 1, guests: 5000, heapMib: 256 })).toBeNull()
})

test.each([
  [{ clusters: 50, guests: 100, heapMib }, 'One server supports 50 clusters'],
  [{ clusters: 2, guests: 20_000, heapMib }, 'One server supports 20000 guests'],
  [{ clusters: 2, guests: 15_000, heapMib: 256 }, /needs a heap of \d+ MiB, and Steward has 256 MiB.*STEWARD_HEAP_MIB/],
])('a further cluster is refused with the reason: %o', (load, reason) => {
  expect(() => assertRoomForCluster(load)).toThrow(reason)
})

test('a connected cluster that has outgrown the limit is an overload', () => {
  expect(findCapacityOverload({ clusters: 1, guests: 20_001, heapMib })).toEqual({
    of: 'guests',
    value: 20_001,
    max: 20_000,
  })
})

test('guests of all clusters are added up, and unfinished connections do not count', () => {
  const cluster = (reading: string | null, guests: number) => ({ record: { reading }, guestCount: () => guests })
  const all = [cluster('token', 10), cluster('sign-in', 5), cluster(null, 0)]
  expect(serverLoadOf(all)).toMatchObject({ clusters: 2, guests: 15 })
})
