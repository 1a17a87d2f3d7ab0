import { expect, test } from 'vitest'
import type { Snapshot } from '../../../engine/rule-input.ts'
import { keyedTestReadings, guest, now, paramsOf, testReading, subjectsOf } from '../../../testing/inputs.ts'
import { snapshotOld as rule } from './snapshot-old.ts'

const day = 86_400
const of = (...snapshots: Snapshot[]) => ({
  guests: testReading([guest(100)]),
  snapshots: keyedTestReadings({ 100: snapshots }),
})

test('accepts guests without snapshots, recent snapshots, and the present state', () => {
  expect(subjectsOf(rule, of())).toEqual([])
  expect(subjectsOf(rule, of({ name: 'a', snaptime: now - 30 * day }))).toEqual([])
  expect(subjectsOf(rule, of({ name: 'current', snaptime: now - 99 * day }))).toEqual([])
})

test('reports all old snapshots of a guest in one problem', () => {
  const many = [
    { name: 'a', snaptime: now - 31 * day },
    { name: 'b', snaptime: now - 90 * day },
  ]
  expect(paramsOf(rule, of(...many, { name: 'c', snaptime: now }))).toMatchObject({ guest: '100', count: 2, days: 90 })
  expect(subjectsOf(rule, of(...many), { thresholds: { age: 100 } })).toEqual([])
})

test('reports nothing for a missing time, 0, a time in the future, and unlisted guests', () => {
  expect(subjectsOf(rule, of({ name: 'a' }, { name: 'b', snaptime: 0 }, { name: 'c', snaptime: now + day }))).toEqual(
    [],
  )
  expect(subjectsOf(rule, { ...of({ name: 'a', snaptime: 1 }), guests: testReading([]) })).toEqual([])
})
