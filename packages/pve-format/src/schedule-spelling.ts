import { toAscii } from './typed-text.ts'

const dayNames = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']
const day = `(?:${dayNames.join('|')})`
const calendarEvent = new RegExp(`^(?:(${day}(?:(?:,|-|\\.\\.)${day})*) |daily )?([01]?\\d|2[0-3]):([0-5]\\d)$`)
const simpleCron = /^([0-5]?\d) ([01]?\d|2[0-3]|\*(?:\/[1-9]\d?)?) (\*|[1-9]|[12]\d|3[01]) \* (\S+)$/
const weekdays = new RegExp(`^${day}(?:[,-]${day})*$`)

const shortcuts = new Map([
  ['hourly', '0 * * * *'],
  ['daily', '0 0 * * *'],
  ['midnight', '0 0 * * *'],
  ['weekly', '0 0 * * 0'],
  ['monthly', '0 0 1 * *'],
])

const tidy = (text: string): string => toAscii(text).trim().toLowerCase().replaceAll(/\s+/g, ' ').replaceAll(', ', ',')

/** The cron expression for a shortcut such as `@daily`, or for a simple schedule of PVE; otherwise null. */
export function suggestCron(text: string): string | null {
  const typed = tidy(text)
  const [, days = '*', hour, minute] = calendarEvent.exec(typed) ?? []
  if (hour !== undefined) return `${Number(minute)} ${Number(hour)} * * ${days.replaceAll('..', '-')}`
  return shortcuts.get(typed.replace(/^@/, '')) ?? null
}

/** PVE's spelling of a simple cron expression, or of a mistyped schedule of its own; otherwise null. */
export function suggestCalendarEvent(text: string): string | null {
  const cron = suggestCron(text) ?? tidy(text)
  const everyMinutes = /^(\*\/[1-5]?\d) \* \* \* \*$/.exec(cron)?.[1]
  if (everyMinutes) return everyMinutes
  const [, minute = '', hour, monthDay = '', days = ''] = simpleCron.exec(cron) ?? []
  if (hour === undefined) return null
  const time = `${hour === '*' ? hour : hour.padStart(2, '0')}:${minute.padStart(2, '0')}`
  // With both kinds of day, cron means either and PVE both.
  if (monthDay !== '*') return days === '*' ? `*-*-${monthDay.padStart(2, '0')} ${time}` : null
  if (days === '*') return time
  const named = days.replaceAll(/\d+/g, (index) => dayNames[Number(index)] ?? index)
  // PVE's week begins on Monday, so no range can begin on Sunday.
  return weekdays.test(named) ? `${named.replace('sun-', 'sun,mon-').replaceAll('-', '..')} ${time}` : null
}
