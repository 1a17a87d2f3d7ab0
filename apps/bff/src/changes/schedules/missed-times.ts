import type { GuestRow, ScheduleAction } from '@steward/contracts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { nextTime } from '../runs/schedule/recurrence.ts'
import { isSelected } from './guests.ts'

const opposites: Readonly<Partial<Record<ScheduleAction['kind'], ScheduleAction['kind']>>> = {
  start: 'shutdown',
  shutdown: 'start',
}

type Late = { kind: ScheduleAction['kind']; dueAt: number; now: number; others: readonly RecurringSchedule[] }

/** Whether a late start or shutdown is obsolete for a guest: the opposite is due by now, or a user has started it since. */
export function isOvertaken(guest: GuestRow, { kind, dueAt, now, others }: Late): boolean {
  if (kind !== 'start' && kind !== 'snapshot' && (guest.startedAt ?? 0) > dueAt + 60) return true
  return others.some(({ recurring: { paused, definition } }) => {
    const { action, recurrence } = definition
    if (paused || action.kind !== opposites[kind] || !('guests' in action)) return false
    return isSelected(guest, action.guests) && (nextTime(recurrence, dueAt) ?? Infinity) <= now
  })
}
