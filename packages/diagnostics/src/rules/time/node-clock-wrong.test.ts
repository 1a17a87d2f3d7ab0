import { expect, test } from 'vitest'
import { keyedTestReadings, findingsOf, node, now, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeClockWrong } from './node-clock-wrong.ts'

const facts = (offsets: Record<string, number>) => ({
  nodes: testReading(Object.keys(offsets).map((name) => node(name))),
  nodeTime: keyedTestReadings(
    Object.fromEntries(
      Object.entries(offsets).map(([name, offset]) => [
        name,
        { time: now - 100 + offset, localtime: 0, timezone: 'UTC', askedAt: now - 100 },
      ]),
    ),
  ),
})

test('reports a difference from the threshold on, in both directions', () => {
  expect(subjectsOf(nodeClockWrong, facts({ alder: 60, birch: -60 }))).toEqual([])
  expect(findingsOf(nodeClockWrong, facts({ alder: 61, birch: 0 }))).toMatchObject([
    { subject: { id: 'alder/clock' }, params: { clock: 'alder', seconds: 61 } },
  ])
  expect(subjectsOf(nodeClockWrong, facts({ alder: 0, birch: -61 }))).toEqual(['node/birch/clock'])
})

test('blames Steward’s own clock if several nodes agree', () => {
  expect(findingsOf(nodeClockWrong, facts({ alder: -3600, birch: -3598 }))).toMatchObject([
    { subject: { kind: 'steward', id: 'clock' }, params: { clock: 'Steward', seconds: 3600 } },
  ])
})

test('reports a single node, and nodes that differ from each other', () => {
  expect(subjectsOf(nodeClockWrong, facts({ alder: 900 }))).toEqual(['node/alder/clock'])
  expect(subjectsOf(nodeClockWrong, facts({ alder: 900, birch: -900 }))).toHaveLength(2)
})

test('does not say which clock is wrong if there is only one node', () => {
  expect(findingsOf(nodeClockWrong, facts({ alder: 900 }))).toMatchObject([{ params: { context: 'either' } }])
  expect(findingsOf(nodeClockWrong, facts({ alder: 900, birch: 0 }))[0]?.params).not.toHaveProperty('context')
})

test('reports nothing for a missing value', () => {
  expect(subjectsOf(nodeClockWrong, facts({ alder: Number.NaN }))).toEqual([])
  expect(subjectsOf(nodeClockWrong, facts({}))).toEqual([])
})
