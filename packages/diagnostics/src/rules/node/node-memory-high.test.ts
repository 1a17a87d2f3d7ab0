import { expect, test } from 'vitest'
import type { PveNodeStatus } from '../../engine/rule-input.ts'
import { keyedTestReadings, findingsOf, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeMemoryHigh } from './node-memory-high.ts'

const gib = 1024 ** 3
const facts = (memory: PveNodeStatus['memory'], state: 'online' | 'offline' = 'online') => ({
  nodes: testReading([node('alder', { state })]),
  nodeStatus: keyedTestReadings<PveNodeStatus>({ alder: { uptime: 1, loadavg: [], pveversion: '', memory } }),
})

test('reports usage from the threshold on at home', () => {
  expect(subjectsOf(nodeMemoryHigh, facts({ total: 100 * gib, available: 11 * gib }))).toEqual([])
  expect(findingsOf(nodeMemoryHigh, facts({ total: 100 * gib, available: 10 * gib }))[0]).toMatchObject({
    severity: 'warning',
    params: { node: 'alder', percent: 90, used: 90, total: 100 },
  })
  expect(findingsOf(nodeMemoryHigh, facts({ total: 100 * gib, available: 3 * gib }))[0]?.severity).toBe('critical')
})

test('does not count the cache as used', () => {
  expect(subjectsOf(nodeMemoryHigh, facts({ total: 32 * gib, used: 31 * gib, available: 20 * gib }))).toEqual([])
})

test('uses the value of PVE 8, which has no available memory but excludes the cache', () => {
  expect(subjectsOf(nodeMemoryHigh, facts({ total: 32 * gib, used: 31 * gib }))).toEqual(['node/alder/memory'])
})

test('reports nothing for malformed values', () => {
  expect(subjectsOf(nodeMemoryHigh, facts(undefined))).toEqual([])
  expect(subjectsOf(nodeMemoryHigh, facts({ total: 0, available: 0, used: 5 }))).toEqual([])
  expect(subjectsOf(nodeMemoryHigh, facts({ total: 10, available: 20 }))).toEqual([])
  expect(subjectsOf(nodeMemoryHigh, facts({ total: gib, available: 0 }, 'offline'))).toEqual([])
})

test('does not count the ARC as used', () => {
  const withArc = (arc: number) => {
    const memory = { total: 128 * gib, available: 2 * gib }
    const nodeStatus = keyedTestReadings<PveNodeStatus>({
      alder: { uptime: 1, loadavg: [], pveversion: '', memory, arc },
    })
    return findingsOf(nodeMemoryHigh, { ...facts(memory), nodeStatus })
  }
  expect(withArc(96 * gib)).toEqual([])
  expect(withArc(6 * gib)).toMatchObject([{ severity: 'warning', params: { used: 120 } }])
})
