import { dayMs } from '../../runtime/clock.ts'

/** A night's backup is due at this hour of the server's local time. */
const dueHour = 3
/** The wall clock and the monotonic clock drift apart by less than this in a day, unless the wall clock was set. */
const driftMs = 10 * 60_000

export type LastNightlyBackup = {
  /** When the backup was written (wall clock). */
  atMs: number
  /** The backup's age by the monotonic clock; null if an earlier process wrote it. */
  elapsedMs: number | null
}

/** Whether the nightly backup is due. A night that was missed is caught up at once. */
export function isBackupDue(last: LastNightlyBackup | null, nowMs: number): boolean {
  if (last === null) return true
  const { atMs, elapsedMs } = last
  // The wall clock has jumped, so it does not show how old the backup is. The usual hour is still preferred.
  if (elapsedMs !== null && Math.abs(nowMs - atMs - elapsedMs) > driftMs)
    return elapsedMs >= dayMs || (elapsedMs >= dayMs / 2 && new Date(nowMs).getHours() === dueHour)
  // If the clock was set back a little, wait for it to catch up. After a large jump that could take days, so back up
  // now.
  if (nowMs < atMs) return atMs - nowMs > dayMs / 2
  return nightOf(nowMs) !== nightOf(atMs)
}

/** When the next night's backup is due. */
export function nextBackupDueMs(nowMs: number): number {
  const date = new Date(nowMs)
  if (date.getHours() >= dueHour) date.setDate(date.getDate() + 1)
  return date.setHours(dueHour, 0, 0, 0)
}

function nightOf(ms: number): string {
  const date = new Date(ms)
  if (date.getHours() < dueHour) date.setDate(date.getDate() - 1)
  return date.toDateString()
}
