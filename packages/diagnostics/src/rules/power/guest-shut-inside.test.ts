import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestShutInside } from './guest-shut-inside.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestShutInside, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'shutdown', rawState: 'shutdown' }), guest(102)])
  expect(subjectsOf(guestShutInside, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestShutInside, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('ignores a locked guest, because a task is working on it', () => {
  expect(
    subjectsOf(guestShutInside, { guests: testReading([guest(101, { state: 'shutdown', lock: 'backup' })]) }),
  ).toEqual([])
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestShutInside, { guests: testReading([]) })).toEqual([])
  expect(
    paramsOf(guestShutInside, { guests: testReading([guest(101, { state: 'shutdown', name: null })]) }),
  ).toMatchObject({
    name: '101',
  })
})
