import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestPrelaunch } from './guest-prelaunch.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestPrelaunch, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'prelaunch', rawState: 'prelaunch' }), guest(102)])
  expect(subjectsOf(guestPrelaunch, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestPrelaunch, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('ignores a locked guest, because a task is working on it', () => {
  expect(
    subjectsOf(guestPrelaunch, { guests: testReading([guest(101, { state: 'prelaunch', lock: 'backup' })]) }),
  ).toEqual([])
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestPrelaunch, { guests: testReading([]) })).toEqual([])
  expect(
    paramsOf(guestPrelaunch, { guests: testReading([guest(101, { state: 'prelaunch', name: null })]) }),
  ).toMatchObject({
    name: '101',
  })
})
