import type { PveTask } from '@steward/pve-format'

/** PVE lists tasks by VMID, so those up to the last removal are a former guest's. */
export function withoutFormerGuests<Task extends Pick<PveTask, 'type' | 'status' | 'starttime'>>(
  tasks: readonly Task[],
): Task[] {
  const removals = tasks.filter(
    ({ type, status }) => /^(qm|vz)destroy$/.test(type) && /^(OK|WARNINGS)/.test(status ?? ''),
  )
  const removedAt = Math.max(0, ...removals.map(({ starttime }) => starttime))
  return tasks.filter(({ starttime }) => starttime > removedAt)
}
