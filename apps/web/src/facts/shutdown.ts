import { forceStopOfferSec, type GuestRow, type TaskRow } from '@steward/contracts'
import { useAsTimeGoes } from '../api/index.ts'
import { useT } from '../messages/index.ts'
import { guestState, type StateWords } from './guest-state.ts'
import { useOwnFindings } from './own-findings.ts'
import { useTasks } from './use-facts.ts'

const waits = /^(qm|vz)(shutdown|reboot)$/

/** The shutdown or reboot that waits for the guest. */
export const shutdownOf = (tasks: readonly TaskRow[], id: string): TaskRow | undefined =>
  tasks.find(({ subject, state, type }) => subject === id && state === 'running' && waits.test(type))

/** Most guests have stopped by then. */
export const isOverdue = (task: TaskRow | undefined, now: number): boolean =>
  task !== undefined && now - task.startedAt >= forceStopOfferSec

/** The guest's shutdown, once it has waited long enough to offer a forced stop. */
export function useOverdueShutdown(id: string): TaskRow | null {
  const task = shutdownOf(useTasks().rows, id)
  return useAsTimeGoes((now) => isOverdue(task, now)) && task ? task : null
}

/** PVE calls a guest running until its shutdown has ended. It only hangs once the rule says so. */
export function useGuestState(guest: GuestRow): StateWords {
  const t = useT()
  const task = shutdownOf(useTasks().rows, guest.id)
  const hangs = useOwnFindings()
    .guest(guest)
    .some(({ rule }) => rule === 'shutdown-stuck')
  const words = guestState(guest, t)
  if (guest.unknown !== null || guest.state !== 'running') return words
  if (hangs) return { ...words, mark: 'warn', tone: 'warn', word: t('facts:guestHangs') }
  if (!task) return words
  return {
    ...words,
    mark: 'busy',
    word: t(task.type.endsWith('reboot') ? 'facts:guestRebooting' : 'facts:guestShuttingDown'),
  }
}
