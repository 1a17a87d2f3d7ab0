import type { GuestRow, ScheduleAction } from '@steward/contracts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { hourSec } from '../../runtime/clock.ts'
import { nextTime } from '../runs/schedule/recurrence.ts'
import { isSelected } from './guests.ts'

/** How late each action is still carried out. An outage at an unexpected time is worse than one that is left out. */
export const catchUpSec: Readonly<Record<ScheduleAction['kind'], number>> = {
  snapshot: Infinity,
  start: 12 * hourSec,
  shutdown: 12 * hourSec,
  'restore-test': 6 * hourSec,
  'guest-update-check': Infinity,
  'guest-updates': 2 * hourSec,
  'application-updates': 2 * hourSec,
  'node-updates': 2 * hourSec,
  reboot: hourSec,
}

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
