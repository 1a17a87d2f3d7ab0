import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestIoError } from './guest-io-error.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestIoError, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'io-error', rawState: 'io-error' }), guest(102)])
  expect(subjectsOf(guestIoError, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestIoError, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestIoError, { guests: testReading([]) })).toEqual([])
  expect(
    paramsOf(guestIoError, { guests: testReading([guest(101, { state: 'io-error', name: null })]) }),
  ).toMatchObject({
    name: '101',
  })
})
