import { expect, test } from 'vitest'
import { keyedTestReadings, guest, paramsOf, testReading, subjectsOf } from '../../../testing/inputs.ts'
import { snapshotsMany as rule } from './snapshots-many.ts'

const of = (count: number, more = {}) => ({
  guests: testReading([guest(100, more)]),
  snapshots: keyedTestReadings({ 100: Array.from({ length: count }, (_, index) => ({ name: `s${index}` })) }),
})

test('accepts up to five snapshots', () => {
  expect(subjectsOf(rule, of(0))).toEqual([])
  expect(subjectsOf(rule, of(5))).toEqual([])
})

test('reports more, also for containers', () => {
  expect(paramsOf(rule, of(6))).toMatchObject({ guest: '100', count: 6 })
  expect(subjectsOf(rule, of(6, { kind: 'lxc' }))).toHaveLength(1)
  expect(subjectsOf(rule, of(6), { thresholds: { most: 24 } })).toEqual([])
})

test('does not count the present state, and handles empty names', () => {
  const with6 = ['a', 'b', 'c', 'd', 'e', 'current'].map((name) => ({ name }))
  expect(subjectsOf(rule, { guests: testReading([guest(100)]), snapshots: keyedTestReadings({ 100: with6 }) })).toEqual(
    [],
  )
  const empty = Array.from({ length: 6 }, () => ({ name: '' }))
  expect(
    subjectsOf(rule, { guests: testReading([guest(100)]), snapshots: keyedTestReadings({ 100: empty }) }),
  ).toHaveLength(1)
})
