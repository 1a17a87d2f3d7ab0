const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun']
const keywords: Readonly<Record<string, string>> = {
  minutely: '*:*',
  hourly: '*:00',
  daily: '00:00',
  weekly: 'mon 00:00',
  monthly: '*-01 00:00',
  yearly: '01-01 00:00',
  annually: '01-01 00:00',
}
const daysSearched = 4 * 366

/**
 * The next time that a calendar event fires, in Unix seconds and in this computer's time zone; null if it never does.
 * Throws if the event is not `[weekdays] [[year-]month-day] [[hour:]minute]`.
 */
export function findNextRun(schedule: string, after: number): number | null {
  const { weekdays, years, months, monthDays, hours, minutes } = parseEvent(keywords[schedule] ?? schedule)
  for (let ahead = 0; ahead < daysSearched; ahead += 1) {
    const at = new Date(after * 1000)
    at.setHours(12)
    at.setDate(at.getDate() + ahead)
    const isDay = weekdays.includes((at.getDay() + 6) % 7) && monthDays.includes(at.getDate())
    if (!isDay || !months.includes(at.getMonth() + 1) || !years.includes(at.getFullYear())) continue
    for (const hour of hours)
      for (const minute of minutes) {
        const time = at.setHours(hour, minute, 0, 0) / 1000
        if (time > after) return time
      }
  }
  return null
}

export function nextRun(schedule: string, after: number): number {
  const next = findNextRun(schedule, after)
  if (next === null) throw new Error(`the calendar event ${schedule} never fires`)
  return next
}

function parseEvent(event: string) {
  const [matched, on = '*', date = '*-*', time = '00:00'] =
    /^(?:([a-z][a-z.,]+)(?: +|$))?(?:(\S+-\S+)(?: +|$))?(\S+)?$/.exec(event.toLowerCase()) ?? []
  const [monthDay = '', month = '', year = '*', ...moreDate] = date.split('-').toReversed()
  // A number alone is a minute of every hour.
  const [hour = '', minute = '', , ...moreTime] = (time.includes(':') ? time : `*:${time}`).split(':')
  if (!matched || moreDate.length + moreTime.length > 0) throw new Error('unable to parse calendar event')
  return {
    weekdays: expand(
      on.replaceAll(/[a-z]+/g, (day) => String(days.indexOf(day))),
      0,
      6,
    ),
    years: expand(year, 1970, 2200),
    months: expand(month, 1, 12),
    monthDays: expand(monthDay, 1, 31),
    hours: expand(hour, 0, 23),
    minutes: expand(minute, 0, 59),
  }
}

/** The sorted values of a list whose items are a number, a range or `*`, each with an optional step. */
function expand(list: string, min: number, max: number): number[] {
  const values = list.split(',').flatMap((item) => {
    const [, start, end, step] = /^(\*|\d+)(?:\.\.(\d+))?(?:\/([1-9]\d*))?$/.exec(item) ?? []
    const first = start === '*' ? min : Number(start)
    const last = end ? Number(end) : start === '*' || step ? max : first
    if (!(first >= min && first <= last && last <= max)) throw new Error('unable to parse calendar event')
    const by = Number(step ?? 1)
    return Array.from({ length: Math.floor((last - first) / by) + 1 }, (_, index) => first + index * by)
  })
  return values.toSorted((a, b) => a - b)
}
