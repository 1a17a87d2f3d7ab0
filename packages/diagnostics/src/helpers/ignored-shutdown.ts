import type { GuestWithoutMetrics, TaskRow } from '@steward/contracts'
import { isPowerTask, isShutdownTask, wasTaskInterrupted } from './task-kinds.ts'

/**
 * Returns the shutdown task that a guest has ignored, unless something has been done about it since; otherwise null.
 */
export function findIgnoredShutdown(guest: GuestWithoutMetrics, tasks: readonly TaskRow[]): TaskRow | null {
  const inOrder = tasks
    // A stop that failed, because the shutdown still blocks the guest, has changed nothing.
    .filter(
      ({ subject, type, state }) =>
        subject === guest.id && isPowerTask(type) && (isShutdownTask(type) || state === 'ok'),
    )
    .toSorted((a, b) => a.startedAt - b.startedAt)
  // Later requests only wait for the lock file of the first, and fail before it ends.
  const last =
    inOrder.find(({ state, unconfirmed }) => state === 'running' && !unconfirmed) ??
    inOrder.toSorted((a, b) => lastActive(a) - lastActive(b)).at(-1)
  return last && isShutdownTask(last.type) && !last.unconfirmed && hasFailed(last, guest) ? last : null
}

const lastActive = ({ startedAt, endedAt }: TaskRow): number => Math.max(startedAt, endedAt ?? 0)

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
