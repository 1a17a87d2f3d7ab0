import { expect, test } from 'vitest'
import type { Snapshot } from '../../../engine/rule-input.ts'
import { keyedTestReadings, guest, paramsOf, testReading, subjectsOf } from '../../../testing/inputs.ts'
import { snapshotWithMemory as rule } from './snapshot-with-memory.ts'

const of = (...snapshots: Snapshot[]) => ({
  guests: testReading([guest(100)]),
  snapshots: keyedTestReadings({ 100: snapshots }),
})

test('accepts snapshots of disks only', () => {
  expect(subjectsOf(rule, of())).toEqual([])
  expect(subjectsOf(rule, of({ name: 'a', vmstate: 0 }, { name: 'b' }))).toEqual([])
})

test('reports a snapshot with memory', () => {
  expect(paramsOf(rule, of({ name: 'a', vmstate: 1 }, { name: 'b', vmstate: 0 }))).toMatchObject({
    guest: '100',
    count: 1,
  })
})

test('is off where it would be noise, and ignores the present state', () => {
  expect(rule.offIn).toEqual(['home'])
  expect(subjectsOf(rule, of({ name: 'current', vmstate: 1 }))).toEqual([])
})
