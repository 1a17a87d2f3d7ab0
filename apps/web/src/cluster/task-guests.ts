import type { GuestRow, TaskRow } from '@steward/contracts'

type Removals = ReadonlyMap<string, number>

const removes = /^(qm|vz)destroy$/

/** When the last guest with each VMID was removed, as far as the tasks show it (Unix seconds). */
function removalsIn(tasks: readonly TaskRow[]): Removals {
  const removals = new Map<string, number>()
  for (const { type, subject, state, startedAt } of tasks)
    if (removes.test(type) && (state === 'ok' || state === 'warnings'))
      removals.set(subject, Math.max(startedAt, removals.get(subject) ?? 0))
  return removals
}

/** PVE reuses VMIDs: a task from before a removal is not about the guest that has the VMID now. */
const isOfFormerGuest = ({ subject, startedAt }: Pick<TaskRow, 'subject' | 'startedAt'>, removals: Removals) =>
  startedAt <= (removals.get(subject) ?? -1)

/** Names of the current guests, and which tasks they do not belong to. */
export type GuestNames = { now: ReadonlyMap<string, string | null>; removals: Removals }

export const guestNames = (guests: readonly GuestRow[], tasks: readonly TaskRow[]): GuestNames => ({
  now: new Map(guests.map(({ id, name }) => [id, name])),
  removals: removalsIn(tasks),
})

/** The name of a task's guest. null: the guest has no name. undefined: the task is not about an existing guest. */
export const nameInTask = (task: Pick<TaskRow, 'subject' | 'startedAt'>, { now, removals }: GuestNames) =>
  isOfFormerGuest(task, removals) ? undefined : now.get(task.subject)
