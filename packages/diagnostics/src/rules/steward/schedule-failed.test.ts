import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { scheduleFailed } from './schedule-failed.ts'

test('only a schedule that has failed is reported', () => {
  const schedule = { action: 'snapshot', target: 'web', reason: 'No guest matches' }
  const schedules = testReading([
    { ...schedule, id: 1, state: 'failed' as const },
    { ...schedule, id: 2, state: 'stopped' as const },
  ])
  expect(subjectsOf(scheduleFailed, { schedules })).toEqual(['steward/schedules/1'])
})
