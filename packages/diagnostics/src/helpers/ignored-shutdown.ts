import type { GuestWithoutMetrics, TaskRow } from '@steward/contracts'
import { isPowerTask, isShutdownTask, wasTaskInterrupted } from './task-kinds.ts'

/**
 * Returns the shutdown task that a guest has ignored, unless something has been done about it since; otherwise null.
 */
export function findIgnoredShutdown(guest: GuestWithoutMetrics, tasks: readonly TaskRow[]): TaskRow | null {
  const last = tasks
    // A stop that failed, because the shutdown still blocks the guest, has changed nothing.
    .filter(
      ({ subject, type, state }) =>
        subject === guest.id && isPowerTask(type) && (isShutdownTask(type) || state === 'ok'),
    )
    .reduce<TaskRow | null>((newest, task) => (task.startedAt > (newest?.startedAt ?? 0) ? task : newest), null)
  return last && isShutdownTask(last.type) && !last.unconfirmed && hasFailed(last, guest) ? last : null
}

/**
 * Whether a shutdown is still waiting or has timed out. It does not count if it was cancelled, or if the guest was
 * started again afterwards.
 */
function hasFailed(task: TaskRow, guest: GuestWithoutMetrics): boolean {
  // A container's reboot task also includes its start.
  if (task.state === 'running') return task.type !== 'vzreboot' || (guest.startedAt ?? 0) <= task.startedAt + 2
  // If PVE could not get the lock file, it never sent the request to the guest.
  if (task.state !== 'failed' || wasTaskInterrupted(task.exit) || /can't lock file/.test(task.exit ?? '')) return false
  return guest.startedAt === null || guest.startedAt <= (task.endedAt ?? task.startedAt)
}
