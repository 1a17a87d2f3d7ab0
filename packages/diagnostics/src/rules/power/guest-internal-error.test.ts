import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestInternalError } from './guest-internal-error.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestInternalError, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'internal-error', rawState: 'internal-error' }), guest(102)])
  expect(subjectsOf(guestInternalError, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestInternalError, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestInternalError, { guests: testReading([]) })).toEqual([])
  expect(
    paramsOf(guestInternalError, { guests: testReading([guest(101, { state: 'internal-error', name: null })]) }),
  ).toMatchObject({ name: '101' })
})
