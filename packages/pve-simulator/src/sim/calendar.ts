const days = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']

/**
 * The next time that a calendar event fires, in Unix seconds. Supported forms are `02:30`, `sun 03:00`, `mon,thu 22:00`
 * and `mon..fri 22:00`.
 */
export function nextRun(schedule: string, after: number): number {
  const [, on = '', hour, minute] = /^(?:([a-z.,]+) )?(\d{1,2}):(\d{2})$/.exec(schedule) ?? []
  if (hour === undefined || minute === undefined) throw new Error(`no such calendar event here: ${schedule}`)
  const wanted = on === '' ? days : on.split(',').flatMap(span)
  const at = new Date(after * 1000)
  at.setHours(Number(hour), Number(minute), 0, 0)
  while (at.getTime() / 1000 <= after || !wanted.includes(days[at.getDay()] ?? '')) at.setDate(at.getDate() + 1)
  return at.getTime() / 1000
}

function span(text: string): string[] {
  const [first = '', last = first] = text.split('..')
  return days.slice(days.indexOf(first), days.indexOf(last) + 1)
}
