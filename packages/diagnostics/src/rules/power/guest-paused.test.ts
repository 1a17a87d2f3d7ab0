import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { guestPaused } from './guest-paused.ts'

test('ignores running, stopped and unknown guests', () => {
  const guests = testReading([guest(101), guest(102, { state: 'stopped' }), guest(103, { state: 'unknown' })])
  expect(subjectsOf(guestPaused, { guests })).toEqual([])
})

test('reports the guest, with the names for the guide', () => {
  const guests = testReading([guest(101, { state: 'paused', rawState: 'paused' }), guest(102)])
  expect(subjectsOf(guestPaused, { guests })).toEqual(['guest/101'])
  expect(paramsOf(guestPaused, { guests })).toMatchObject({ guest: '101', node: 'alder', tool: 'qm' })
})

test('ignores a locked guest, because a task is working on it', () => {
  expect(subjectsOf(guestPaused, { guests: testReading([guest(101, { state: 'paused', lock: 'backup' })]) })).toEqual(
    [],
  )
})

test('handles a missing name and an empty list', () => {
  expect(subjectsOf(guestPaused, { guests: testReading([]) })).toEqual([])
  expect(paramsOf(guestPaused, { guests: testReading([guest(101, { state: 'paused', name: null })]) })).toMatchObject({
    name: '101',
  })
})
