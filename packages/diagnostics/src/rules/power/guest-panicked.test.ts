import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestPanicked } from './guest-panicked.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestPanicked, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'guest-panicked', rawState: 'guest-panicked' }), guest(102)])
  expect(subjectsOf(guestPanicked, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestPanicked, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestPanicked, { guests: testReading([]) })).toEqual([])
  expect(
    paramsOf(guestPanicked, { guests: testReading([guest(101, { state: 'guest-panicked', name: null })]) }),
  ).toMatchObject({ name: '101' })
})
