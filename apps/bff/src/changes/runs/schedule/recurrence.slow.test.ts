import { describe, expect, test } from 'vitest'
import { assertValidRecurrence, dueTimes, localLabel, nextTime } from './recurrence.ts'

const secondsAt = (iso: string) => Date.parse(iso) / 1000

/** The times of 2027 in a zone, each calculated as the scheduler does: from the one before. */
function yearOf(cron: string, timeZone: string, offset: string): number[] {
  const end = secondsAt(`2028-01-01T00:00:00${offset}`)
  const times: number[] = []
  let at = nextTime({ cron, timeZone }, secondsAt(`2027-01-01T00:00:00${offset}`) - 1)
  for (; at !== null && at < end; at = nextTime({ cron, timeZone }, at)) times.push(at)
  return times
}

// `merged`: half hours in the gap. They run at its end, together with the one that is due then.
describe.each([
  { timeZone: 'Europe/Berlin', offset: '+01:00', inGap: '30 2', repeated: '30 2', gapEnd: '20270328-0300', merged: 2 },
  {
    timeZone: 'America/New_York',
    offset: '-05:00',
    inGap: '30 2',
    repeated: '30 1',
    gapEnd: '20270314-0300',
    merged: 2,
  },
  {
    timeZone: 'Australia/Lord_Howe',
    offset: '+11:00',
    inGap: '15 2',
    repeated: '45 1',
    gapEnd: '20271003-0230',
    merged: 1,
  },
])('a year in $timeZone', ({ timeZone, offset, inGap, repeated, gapEnd, merged }) => {
  const labelsOf = (cron: string) => yearOf(cron, timeZone, offset).map((at) => localLabel(at, timeZone))
  const daysOf = (labels: string[]) => new Set(labels.map((label) => label.slice(0, 8))).size

  test('a time that daylight saving skips runs at the end of the gap', () => {
    const labels = labelsOf(`${inGap} * * *`)
    expect([labels.length, daysOf(labels)]).toEqual([365, 365])
    expect(labels.filter((label) => label.slice(9) !== labels[0]?.slice(9))).toEqual([gapEnd])
  })

  test('a time that daylight saving repeats runs once', () => {
    const labels = labelsOf(`${repeated} * * *`)
    expect([labels.length, daysOf(labels)]).toEqual([365, 365])
  })

  test('each half hour of the local clock runs once', () => {
    const labels = labelsOf('*/30 * * * *')
    expect([labels.length, new Set(labels).size]).toEqual([365 * 48 - merged, 365 * 48 - merged])
  })

  test.each([
    [`${inGap} * * 0`, 52],
    ['0 23 * * 1-5', 261],
    ['0 0 1 * *', 12],
    ['0 4 31 * *', 7],
    ['0 4 L * *', 12],
  ])('"%s" runs %i times', (cron, count) => {
    const labels = labelsOf(cron)
    expect([labels.length, daysOf(labels)]).toEqual([count, count])
  })
})

test('a restart in the repeated hour does not run its time again', () => {
  const recurrence = { cron: '30 2 * * *', timeZone: 'Europe/Berlin' }
  expect(nextTime(recurrence, secondsAt('2027-10-31T01:00:00+02:00'))).toBe(secondsAt('2027-10-31T02:30:00+02:00'))
  expect(nextTime(recurrence, secondsAt('2027-10-31T02:10:00+01:00'))).toBe(secondsAt('2027-11-01T02:30:00+01:00'))
})

test.each([
  ['2027-01-01T03:00:05Z', '2027-01-01T03:00:00Z', 0],
  ['2027-01-04T02:00:00Z', '2027-01-03T03:00:00Z', 2],
  ['2028-01-01T12:00:00Z', '2028-01-01T03:00:00Z', 100],
])('at %s, only the newest of the passed times is due', (now, due, missedBefore) => {
  expect(dueTimes({ cron: '0 3 * * *', timeZone: 'UTC' }, secondsAt('2027-01-01T03:00:00Z'), secondsAt(now))).toEqual({
    dueAt: secondsAt(due),
    missedBefore,
  })
})

test.each(['', '* * * *', '* * * * * *', '61 * * * *', '@daily', '2027-01-01T00:00:00'])('"%s" is refused', (cron) => {
  expect(() => assertValidRecurrence({ cron, timeZone: 'UTC' })).toThrow('five valid fields')
})

test('an unknown time zone is refused', () => {
  expect(() => assertValidRecurrence({ cron: '0 3 * * *', timeZone: 'Mars/Olympus' })).toThrow('not a time zone')
})

test('a schedule runs in a zone that only Intl knows', () => {
  const recurrence = { cron: '0 23 * * *', timeZone: 'SystemV/EST5' }
  expect(nextTime(recurrence, secondsAt('2027-01-09T12:00Z'))).toBe(secondsAt('2027-01-09T23:00-05:00'))
})
