import { expect, test } from 'vitest'
import { nextTime } from './recurrence.ts'

const secondsAt = (iso: string) => Date.parse(iso) / 1000

// Each time is skipped on one day of the year by daylight saving, or repeated on another, or both.
test.each([
  ['Europe/Berlin', '30 2 * * *'],
  ['America/New_York', '30 2 * * *'],
  ['America/New_York', '30 1 * * *'],
  ['Australia/Lord_Howe', '15 2 * * *'],
])('in %s, "%s" fires once on each day of a year', (timeZone, cron) => {
  const dayOf = new Intl.DateTimeFormat('en-CA', { timeZone })
  const days: string[] = []
  for (let at = secondsAt('2026-12-30T00:00:00Z'); at < secondsAt('2028-01-03T00:00:00Z');) {
    const from = nextTime({ cron, timeZone }, at) ?? expect.fail('no next time')
    expect(from).toBeGreaterThan(at)
    days.push(dayOf.format(from * 1000))
    // The scheduler asks a little after the time.
    at = from + 5
  }
  const inYear = days.filter((day) => day.startsWith('2027'))
  expect([inYear.length, new Set(inYear).size]).toEqual([365, 365])
})
