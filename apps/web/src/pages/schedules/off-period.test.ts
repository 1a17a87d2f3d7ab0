import { expect, test } from 'vitest'
import { startAfter } from './off-period.ts'

test.each([
  ['0 23 * * *', '07:00', '0 7 * * *'],
  ['0 23 * * 5,6', '07:30', '30 7 * * 0,6'],
  ['0 1 * * 5,6', '07:00', '0 7 * * 5,6'],
  ['0 23 * * *', '23:00', undefined],
  ['0 23 * * *', '', undefined],
  ['0 23 28 * *', '07:00', undefined],
])('after a shutdown at %s, a start at %s has the expression %s', (cron, time, expected) => {
  const start = startAfter(
    { action: { kind: 'shutdown', guests: { vmids: [110] } }, recurrence: { cron, timeZone: 'UTC' } },
    time,
  )
  expect(start?.recurrence.cron).toBe(expected)
})
