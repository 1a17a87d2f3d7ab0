import { forceStopOfferSec, type GuestRow, type TaskRow, type FindingRow } from '@steward/contracts'
import { guestVerdict } from '@steward/verdicts'
import { useTimeDerivedValue } from '../../api/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { useFindingsBySubject } from '../findings-by-subject.ts'
import { guestStateDisplay, type StateDisplay } from '../guest-state.ts'
import { useTasks } from '../use-rows.ts'

const waits = /^(qm|vz)(shutdown|reboot)$/

/** The shutdown or reboot that waits for the guest. */
export const pendingShutdownTaskOf = (tasks: readonly TaskRow[], id: string): TaskRow | undefined =>
  tasks.find(
    ({ subject, state, type, unconfirmed }) =>
      subject === id && state === 'running' && !unconfirmed && waits.test(type),
  )

/** The problem of a shutdown that hangs. Its guest's state and buttons show it. */
export const isStuckShutdown = ({ rule }: Pick<FindingRow, 'rule'>): boolean => rule === 'shutdown-stuck'

/** Whether a shutdown has taken longer than most guests need. */
export const isShutdownTaskOverdue = (task: TaskRow | undefined, now: number): boolean =>
  task !== undefined && now - task.startedAt >= forceStopOfferSec

/** The guest's shutdown, once it has waited long enough to offer a forced stop. */
export function useOverdueShutdown(id: string): TaskRow | null {
  const task = pendingShutdownTaskOf(useTasks().rows, id)
  return useTimeDerivedValue((now) => isShutdownTaskOverdue(task, now)) && task ? task : null
}

/** `since`: when the state began; null if that is not known. */
type TimedState = StateDisplay & { since: number | null }

export function useGuestState(guest: GuestRow): TimedState {
  const t = useT()
  const task = pendingShutdownTaskOf(useTasks().rows, guest.id)
  const isStuck = useFindingsBySubject().guest(guest).some(isStuckShutdown)
  return stateDuringShutdown(guest, { task, isStuck }, t)
}

/** PVE calls a guest running until its shutdown has ended. The rule also reports a shutdown that PVE has given up. */
export function stateDuringShutdown(
  guest: GuestRow,
  { task, isStuck }: { task: TaskRow | undefined; isStuck: boolean },
  t: T,
): TimedState {
  const display = guestStateDisplay(guest, t)
  if (guest.unknown !== null || guest.state !== 'running') return { ...display, since: null }
  const since = task?.startedAt ?? null
  if (isStuck)
    return {
      ...display,
      mark: 'warn',
      tone: 'warn',
      word: t(
        !task ? 'facts:guestNotShutDown' : task.type.endsWith('reboot') ? 'facts:guestRebootHangs' : 'facts:guestHangs',
      ),
      since,
    }
  if (!task) return { ...display, since: stateStartOf(guest) }
  const word = t(task.type.endsWith('reboot') ? 'facts:guestRebooting' : 'facts:guestShuttingDown')
  return { ...display, mark: 'busy', word, since }
}

/** The uptime is not the age of a fault. */
function stateStartOf(guest: GuestRow): number | null {
  const { reason } = guestVerdict(guest)
  if (reason === 'web-page') return guest.pageCheck?.since ?? null
  return reason === 'frozen' || reason === 'storage' || reason === 'update' ? null : guest.startedAt
}
