import type { Recurrence } from '@steward/contracts'
import type { Locale } from '@steward/messages'
import { suggestCron, toAscii } from '@steward/pve-format'
import { browserTimeZone } from '../../format/index.ts'
import type { T } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'

export const repeats = ['daily', 'weekly', 'monthly', 'hourly', 'cron'] as const
/** Only these divide a day evenly, which cron needs for a constant interval. */
export const hourIntervals = [1, 2, 3, 4, 6, 8, 12]
/** Monday first. In cron, 0 is Sunday. */
export const weekdays = [1, 2, 3, 4, 5, 6, 0]
/** A later day would leave out some months. */
export const lastMonthDay = 28

/** A cron expression as a form. The fields that `repeat` does not use keep their values. */
export type Timing = {
  repeat: (typeof repeats)[number]
  time: string
  days: readonly number[]
  monthDay: number
  hours: number
  cron: string
}

/** null while the form is incomplete. */
export function toCron({ repeat, time, days, monthDay, hours, cron }: Timing): string | null {
  if (repeat === 'cron') return suggestCron(cron) ?? (toAscii(cron).trim() || null)
  if (repeat === 'hourly') return `0 */${hours} * * *`
  const [, hour, minute] = /^(\d\d):(\d\d)/.exec(time) ?? []
  if (hour === undefined || (repeat === 'weekly' && days.length === 0)) return null
  const weekday = repeat === 'weekly' ? days.toSorted((a, b) => a - b).join() : '*'
  return `${Number(minute)} ${Number(hour)} ${repeat === 'monthly' ? monthDay : '*'} * ${weekday}`
}

export function toTiming(cron: string): Timing {
  const custom: Timing = { repeat: 'cron', time: '03:00', days: [0], monthDay: 1, hours: 6, cron }
  const hours = Number(/^0 \*\/(\d+) \* \* \*$/.exec(cron)?.[1])
  if (hourIntervals.includes(hours)) return { ...custom, repeat: 'hourly', hours }
  const [, minute = '', hour, day, weekday = ''] =
    /^(\d\d?) (\d\d?) (\*|\d\d?) \* (\*|[0-6](?:,[0-6])*)$/.exec(cron) ?? []
  if (hour === undefined) return custom
  const time = `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`
  if (day !== '*')
    return weekday === '*' && Number(day) <= lastMonthDay
      ? { ...custom, repeat: 'monthly', time, monthDay: Number(day) }
      : custom
  return weekday === '*'
    ? { ...custom, repeat: 'daily', time }
    : { ...custom, repeat: 'weekly', time, days: weekday.split(',').map(Number) }
}

/** 4 January 1970 was a Sunday. */
export const weekdayName = (day: number, locale: Locale): string =>
  new Date(Date.UTC(1970, 0, 4 + day)).toLocaleDateString(locale, { weekday: 'short', timeZone: 'UTC' })

export function describeRecurrence(t: T, locale: Locale, { cron, timeZone }: Recurrence): string {
  const { repeat, time, days, monthDay, hours } = toTiming(cron)
  const names = weekdays.filter((day) => days.includes(day)).map((day) => weekdayName(day, locale))
  const texts = {
    daily: () => t('schedules:when-daily', { time }),
    weekly: () => t('schedules:when-weekly', { time, days: names.join(t('comma')) }),
    monthly: () => t('schedules:when-monthly', { time, day: monthDay }),
    hourly: () => t('schedules:when-hourly', { count: hours }),
    cron: () => sanitizeInlineName(cron, 60),
  }
  return timeZone === browserTimeZone() ? texts[repeat]() : `${texts[repeat]()} (${timeZone})`
}
