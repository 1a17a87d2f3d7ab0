import { expect, test } from 'vitest'
import { findingsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { scheduleStopped } from './schedule-stopped.ts'

test('only a schedule that has stopped is reported', () => {
  const schedule = { action: 'snapshot', target: 'web', reason: 'No guest matches' }
  const schedules = testReading([
    { ...schedule, id: 1, state: 'failed' as const },
    { ...schedule, id: 2, state: 'stopped' as const },
  ])
  expect(subjectsOf(scheduleStopped, { schedules })).toEqual(['steward/schedules/2'])
})

test('a schedule without guests is named by its number', () => {
  const schedules = testReading([
    { id: 2, action: 'snapshot', target: '', reason: 'No guest matches', state: 'stopped' as const },
  ])
  expect(findingsOf(scheduleStopped, { schedules })).toMatchObject([{ params: { id: 2, context: 'unnamed' } }])
})
