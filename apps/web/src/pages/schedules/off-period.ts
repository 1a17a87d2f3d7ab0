import type { ScheduleDefinition, ScheduleRow } from '@steward/contracts'
import { hashKey } from '@tanstack/react-query'
import { toCron, toTiming } from './timing.ts'

/** The schedule that starts the guests of a daily or weekly shutdown again, when it is next `time`. */
export function startAfter({ action, recurrence }: ScheduleDefinition, time: string): ScheduleDefinition | null {
  const off = toTiming(recurrence.cron)
  if (action.kind !== 'shutdown' || (off.repeat !== 'daily' && off.repeat !== 'weekly') || time === off.time)
    return null
  const cron = toCron({ ...off, time, days: off.days.map((day) => (time < off.time ? (day + 1) % 7 : day)) })
  return cron === null
    ? null
    : { action: { kind: 'start', guests: action.guests }, recurrence: { ...recurrence, cron } }
}

/** When the guests are off, if this schedule and another active one shut them down and start them again. */
export function offPeriodOf(
  { definition }: ScheduleRow,
  all: readonly ScheduleRow[],
): { from: string; to: string } | null {
  const active = all.filter(({ paused }) => paused === null).map((schedule) => schedule.definition)
  if (!active.includes(definition)) return null
  const periods = active.flatMap((other) => {
    const [off, on] = definition.action.kind === 'shutdown' ? [definition, other] : [other, definition]
    const to = toTiming(on.recurrence.cron).time
    return hashKey([startAfter(off, to)]) === hashKey([on]) ? [{ from: toTiming(off.recurrence.cron).time, to }] : []
  })
  return periods.length === 1 ? (periods[0] ?? null) : null
}
