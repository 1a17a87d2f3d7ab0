import { expect, test } from 'vitest'
import type { GuestConfig } from '../../engine/rule-input.ts'
import { keyedTestReadings, config, findingsOf, guest, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeMemoryOvercommitted } from './node-memory-overcommitted.ts'

const gib = 1024 ** 3
const facts = (guests: ReturnType<typeof guest>[], configs: Record<string, GuestConfig> = {}, more = {}) => ({
  nodeUsage: testReading([node('alder', { memory: 5 * gib, memoryMax: 10 * gib, ...more })]),
  guests: testReading(guests),
  guestConfigs: keyedTestReadings(configs),
})
const of = (vmid: number, size: number, more = {}) => guest(vmid, { memoryMax: size * gib, ...more })

test('reports a total from the threshold on', () => {
  expect(subjectsOf(nodeMemoryOvercommitted, facts([of(100, 12)]))).toEqual([])
  expect(findingsOf(nodeMemoryOvercommitted, facts([of(100, 12), of(101, 1)]))[0]).toMatchObject({
    severity: 'notice',
    params: { node: 'alder', promised: 13, total: 10, percent: 130, guests: 2 },
  })
  expect(subjectsOf(nodeMemoryOvercommitted, facts([of(100, 11)]), { profile: 'production' })).toHaveLength(1)
})

test('has a higher severity if memory is actually short', () => {
  const tight = facts([of(100, 13)], {}, { memory: 9 * gib })
  expect(findingsOf(nodeMemoryOvercommitted, tight)[0]?.severity).toBe('warning')
})

test('counts a guest with ballooning by its minimum, where 0 means no ballooning', () => {
  const guests = [of(100, 16)]
  expect(subjectsOf(nodeMemoryOvercommitted, facts(guests, { 100: config({ balloon: '2048' }) }))).toEqual([])
  expect(subjectsOf(nodeMemoryOvercommitted, facts(guests, { 100: config({ balloon: '0' }) }))).toHaveLength(1)
  expect(subjectsOf(nodeMemoryOvercommitted, facts(guests, { 100: config({ balloon: 'x' }) }))).toHaveLength(1)
})

test('ignores guests that are off, templates, other nodes and unknown sizes', () => {
  const guests = [
    of(100, 99, { state: 'stopped' }),
    of(101, 99, { template: true }),
    of(102, 99, { node: 'birch' }),
    of(103, 99, { state: 'unknown' }),
    guest(104, { memoryMax: null }),
  ]
  expect(subjectsOf(nodeMemoryOvercommitted, facts(guests))).toEqual([])
  expect(subjectsOf(nodeMemoryOvercommitted, facts([of(100, 99)], {}, { memoryMax: null }))).toEqual([])
})
