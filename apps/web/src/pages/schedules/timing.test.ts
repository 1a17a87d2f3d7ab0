import { expect, test } from 'vitest'
import { toCron, toTiming } from './timing.ts'

test.each([
  ['5 23 * * *', 'daily'],
  ['0 7 * * 0,1,5', 'weekly'],
  ['30 4 28 * *', 'monthly'],
  ['0 */6 * * *', 'hourly'],
  ['0 */5 * * *', 'cron'],
  ['0 4 31 * *', 'cron'],
  ['0 4 1 * 1', 'cron'],
  ['0 22 * * 1-5', 'cron'],
])('"%s" opens as %s, and is saved unchanged', (cron, repeat) => {
  expect(toTiming(cron).repeat).toBe(repeat)
  expect(toCron(toTiming(cron))).toBe(cron)
})

test('a form without a time or without weekdays is incomplete', () => {
  const weekly = toTiming('0 7 * * 1')
  expect([toCron({ ...weekly, time: '' }), toCron({ ...weekly, days: [] })]).toEqual([null, null])
})
