import { expect, test } from 'vitest'
import { keyedTestReadings, node, now, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeClockDrift } from './node-clock-drift.ts'

const facts = (offsets: Record<string, number>, askedAt: Record<string, number> = {}, away: string[] = []) => ({
  nodes: testReading(
    Object.keys(offsets).map((name) => node(name, { state: away.includes(name) ? 'offline' : 'online' })),
  ),
  nodeTime: keyedTestReadings(
    Object.fromEntries(
      Object.entries(offsets).map(([name, offset]) => {
        const requestedAt = askedAt[name] ?? now
        return [
          name,
          { time: requestedAt + offset, localtime: requestedAt + offset, timezone: 'UTC', askedAt: requestedAt },
        ]
      }),
    ),
  ),
})

test('reports a difference from the threshold on', () => {
  expect(subjectsOf(nodeClockDrift, facts({ alder: 0, birch: 5 }))).toEqual([])
  expect(paramsOf(nodeClockDrift, facts({ alder: -2, birch: 4, cedar: 1 }))).toMatchObject({
    slow: 'alder',
    fast: 'birch',
    furthest: 'birch',
    seconds: 6,
  })
})

test('accepts nodes that were read minutes apart', () => {
  expect(subjectsOf(nodeClockDrift, facts({ alder: 1, birch: 1 }, { alder: now - 600 }))).toEqual([])
})

test('ignores nodes that are all wrong by the same amount', () => {
  expect(subjectsOf(nodeClockDrift, facts({ alder: 900, birch: 900 }))).toEqual([])
})

test('reports nothing for single nodes, missing values and offline nodes', () => {
  expect(subjectsOf(nodeClockDrift, facts({ alder: 900 }))).toEqual([])
  expect(subjectsOf(nodeClockDrift, facts({ alder: 0, birch: Number.NaN }))).toEqual([])
  expect(subjectsOf(nodeClockDrift, facts({ alder: 0, birch: 90 }, {}, ['birch']))).toEqual([])
})
