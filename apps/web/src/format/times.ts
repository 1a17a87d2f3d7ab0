import { type Locale, languages } from '@steward/messages'

type Unit = 'day' | 'hour' | 'minute' | 'second'
const lengths: readonly [Unit, number][] = [
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
]

/** The largest unit and, where it helps, the next: "34 min", "6 d 3 h", "4 min 12 s" (`precise`). */
export function formatDuration(seconds: number, locale: Locale, precise = false): string {
  const whole = Math.max(0, Math.floor(seconds))
  const first = lengths.findIndex(([, length]) => whole >= length)
  const [unit, length] = lengths[first === -1 ? 3 : first] ?? ['second', 1]
  const count = Math.floor(whole / length)
  const main = `${count}\u00a0${languages[locale].units[unit]}`
  const next = lengths[first + 1]
  // "47 d" and "34 min" are precise enough; hours and a few days need the next unit too.
  const wantsNext = precise || (unit === 'day' && count < 10) || (unit === 'hour' && count < 10)
  if (first === -1 || !next || !wantsNext) return main
  const rest = Math.floor((whole % length) / next[1])
  return rest === 0 ? main : `${main} ${rest}\u00a0${languages[locale].units[next[0]]}`
}

/** Formats an age in its largest unit only, because it updates constantly. */
export function formatAge(seconds: number, locale: Locale): string {
  const whole = Math.max(0, Math.floor(seconds))
  const [unit, length] = lengths.find(([, size]) => whole >= size) ?? ['second', 1]
  return `${Math.floor(whole / length)}\u00a0${languages[locale].units[unit]}`
}

const clock = { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' } as const
const formats = new Map<string, Intl.DateTimeFormat>()

/** Creating a format is slow, and a table can have thousands of dates. */
function cachedFormat(language: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  // A format keeps the time zone in which it was created, and the computer's zone can change while a page is open.
  const key = JSON.stringify([language, options, new Date().getTimezoneOffset()])
  const format = formats.get(key) ?? new Intl.DateTimeFormat(language, options)
  formats.set(key, format)
  return format
}

/** "14:32", or "14:32:06" with seconds. */
export function formatClock(unixSeconds: number, withSeconds = false): string {
  const date = new Date(unixSeconds * 1000)
  return isValid(date) ? cachedFormat('en-GB', withSeconds ? { ...clock, second: '2-digit' } : clock).format(date) : '?'
}

/** "22 Nov" or "11 月 22 日". The year is added unless it is the current one. */
export function formatDay(unixSeconds: number, locale: Locale, now: number = Date.now() / 1000): string {
  const date = new Date(unixSeconds * 1000)
  if (!isValid(date)) return '?'
  const year = date.getFullYear() === new Date(now * 1000).getFullYear() ? {} : ({ year: 'numeric' } as const)
  // The British "Sept" is longer than other months. Chinese needs spaces around digits.
  return cachedFormat(languages[locale].intlLocale, { day: 'numeric', month: 'short', ...year })
    .format(date)
    .replace('Sept', 'Sep')
    .replaceAll(/[年月日]/g, ' $& ')
    .trim()
}

/** `Intl` throws on an invalid date, and one bad timestamp from PVE must not break a page. */
const isValid = (date: Date) => !Number.isNaN(date.getTime())

/** Today only the clock, otherwise day and clock. */
export function formatDateTime(unixSeconds: number, locale: Locale, now: number = Date.now() / 1000): string {
  const sameDay = new Date(unixSeconds * 1000).toDateString() === new Date(now * 1000).toDateString()
  return sameDay ? formatClock(unixSeconds) : `${formatDay(unixSeconds, locale, now)} ${formatClock(unixSeconds)}`
}

/** The number of calendar days between two times: yesterday evening to this morning is one day. */
export const daysBetween = (from: number, to: number): number =>
  Math.round((new Date(to * 1000).setHours(0, 0, 0, 0) - new Date(from * 1000).setHours(0, 0, 0, 0)) / 86_400_000)
