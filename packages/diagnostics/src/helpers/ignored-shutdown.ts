import type { SteadyGuest, TaskRow } from '@steward/contracts'
import { isPower, isShutdown, wasStopped } from './task-kinds.ts'

/** The shutdown that a guest has not reacted to, if nothing has been done about it since; null if there is none. */
export function ignoredShutdown(guest: SteadyGuest, tasks: readonly TaskRow[]): TaskRow | null {
  const last = tasks
    // A stop that failed, because the shutdown still blocks the guest, has changed nothing.
    .filter(({ subject, type, state }) => subject === guest.id && isPower(type) && (isShutdown(type) || state === 'ok'))
    .reduce<TaskRow | null>((newest, task) => (task.startedAt > (newest?.startedAt ?? 0) ? task : newest), null)
  return last && isShutdown(last.type) && !last.unconfirmed && hasFailed(last, guest) ? last : null
}

/**
 * It still waits, or has timed out. A shutdown that was cancelled is no failure, nor is one after which the guest was
 * started again.
 */
function hasFailed(task: TaskRow, guest: SteadyGuest): boolean {
  if (task.state === 'running') return true
  // Without the lock file, PVE never sent the request to the guest.
  if (task.state !== 'failed' || wasStopped(task.exit) || /can't lock file/.test(task.exit ?? '')) return false
  return guest.startedAt === null || guest.startedAt <= (task.endedAt ?? task.startedAt)
}
