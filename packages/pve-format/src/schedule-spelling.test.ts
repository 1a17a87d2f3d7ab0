import { expect, test } from 'vitest'
import { suggestCalendarEvent, suggestCron } from './schedule-spelling.ts'

test.each([
  ['@daily', '0 0 * * *'],
  ['sat 02:00', '0 2 * * sat'],
  ['Mon..Fri 22：30', '30 22 * * mon-fri'],
  ['2:30', '30 2 * * *'],
  ['25:00', null],
  ['0 2 * * *', null],
])('the cron spelling of %s is %s', (text, cron) => {
  expect(suggestCron(text)).toBe(cron)
})

test.each([
  ['0 2 * * *', '02:00'],
  ['mon-fri 22:00', 'mon..fri 22:00'],
  ['30 1 * * 0-4', 'sun,mon..thu 01:30'],
  ['0 3 1 * *', '*-*-01 03:00'],
  ['0 */6 * * *', '*/6:00'],
  ['*/15 * * * *', '*/15'],
  ['@hourly', '*:00'],
  ['0 3 1 * 1', null],
  ['0 3 * * 9', null],
  ['soon', null],
])('PVE spells %s as %s', (text, event) => {
  expect(suggestCalendarEvent(text)).toBe(event)
})
