import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { readingAccountTasksBlind } from './reading-account-tasks-blind.ts'

const facts = (...unknown: Parameters<typeof node>[1][]) => ({
  nodes: testReading(unknown.map((values, index) => node(`node${index}`, values))),
  tasks: testReading([]),
})

test('accepts nodes with usage data, even without tasks', () => {
  expect(subjectsOf(readingAccountTasksBlind, facts({}, {}))).toEqual([])
})

test('reports nodes whose usage data is hidden', () => {
  expect(paramsOf(readingAccountTasksBlind, facts({}, { unknown: 'no-right' }))).toMatchObject({
    nodes: 'node1',
    count: 1,
  })
})

test('ignores data that is missing for another reason', () => {
  expect(subjectsOf(readingAccountTasksBlind, facts({ unknown: 'statistics-stalled' }))).toEqual([])
  expect(subjectsOf(readingAccountTasksBlind, facts({ unknown: 'no-right', state: 'offline' }))).toEqual([])
  expect(subjectsOf(readingAccountTasksBlind, facts())).toEqual([])
})
