import { expect, test } from 'vitest'
import { countGuests, runningCountOf } from '../../cluster/guest-counts.ts'
import { groupStoragesByName, mergeSharedStorages } from '../../cluster/storages.ts'
import { testGuest, testNode, testStorage } from '../../cluster/testing/world.ts'
import { memoryHeadroomOf } from './memory-headroom.ts'

test('each guest is counted once, and only what PVE calls an error is one', () => {
  const guests = [
    testGuest(100),
    testGuest(900, { template: true, state: 'stopped', offOnPurpose: 'template' }),
    testGuest(101, { state: 'stopped', offOnPurpose: 'stopped-by-person' }),
    testGuest(102, { state: 'stopped', lock: 'suspended', offOnPurpose: 'not-started-at-boot' }),
    testGuest(103, { state: 'io-error' }),
    testGuest(104, { state: 'io-error', unknown: 'node-offline' }),
  ]
  expect(countGuests(guests)).toMatchObject({ running: 1, off: 2, templates: 1, stopped: 0, trouble: 1, unknown: 1 })
})

test('guests that PVE has no data for are not counted as stopped', () => {
  const silent = testGuest(100, { state: 'unknown', unknown: 'not-read-yet' })
  expect(runningCountOf(countGuests([silent, testGuest(101, { state: 'stopped' })]))).toBeNull()
  expect(runningCountOf(countGuests([silent, testGuest(101)]))).toBe(1)
  expect(runningCountOf(countGuests([]))).toBe(0)
})

test('memory is judged without the largest node', () => {
  const nodes = [testNode('a', { memory: 60, memoryMax: 100 }), testNode('b', { memory: 60, memoryMax: 100 })]
  expect(memoryHeadroomOf(nodes)).toMatchObject({ fraction: 0.6, withoutLargest: 1.2, unknown: 0 })
  expect(memoryHeadroomOf([testNode('a', { memory: null })])).toBeNull()
})

test('a shared storage is counted once, and one of each node is one line', () => {
  const rows = [
    testStorage('alder', 'nas', { shared: true, used: null, state: 'unknown', unknown: 'node-offline' }),
    testStorage('birch', 'nas', { shared: true, used: 50, max: 100 }),
    testStorage('alder', 'local', { used: 10, max: 100 }),
    testStorage('birch', 'local', { used: 30, max: 100 }),
  ]
  const folded = mergeSharedStorages(rows)
  expect(folded.map(({ id }) => id)).toEqual(['alder/local', 'birch/local', 'nas'])
  expect(folded[2]).toMatchObject({ used: 50, unknown: null })
  expect(groupStoragesByName(folded)[0]).toMatchObject({ fraction: 0.3, used: 40, max: 200 })
})

test('a storage’s size is exact once the reserved space of all its disks is known', () => {
  const read = { used: 30, max: 250, free: 70 }
  const unread = { used: 30, max: 250, free: null }
  const lineOf = (shared: boolean) =>
    groupStoragesByName(
      mergeSharedStorages([
        testStorage('alder', 'data', { ...unread, shared }),
        testStorage('birch', 'data', { ...read, shared }),
      ]),
    )[0]
  expect(lineOf(true)).toMatchObject({ isExact: true, fraction: 0.3, max: 100 })
  expect(lineOf(false)).toMatchObject({ isExact: false, max: 350 })
})
