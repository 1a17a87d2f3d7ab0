import type { ScheduleResult, ScheduleRow, TranslatableMessage } from '@steward/contracts'
import { blamesBackup, isUpdateFailure, say } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { isAdmin, mayUseSsh, type Viewer } from '../runs/actor.ts'
import { titleOf } from './guests.ts'
import { catchUpSec } from './missed-times.ts'

export const maySee = (viewer: Viewer, { cluster, recurring }: RecurringSchedule): boolean =>
  cluster === viewer.cluster.record.id && (recurring.owner === viewer.user || isAdmin(viewer))

export const mayEdit = ({ user }: Viewer, { actor }: RecurringSchedule): boolean =>
  actor.kind !== 'token' || actor.sshNodes === undefined || mayUseSsh(user)

export type ScheduleProblem = { kind: 'failed' | 'stopped'; says: TranslatableMessage }

/** A time that still waits after this long is reported, although it may yet be caught up. */
const overdueSec = 2 * 3600
/** A run that takes this long has probably been waiting for something that does not come. */
const longestRunSec = 24 * 3600

/** A test that finds a damaged backup, or an update that finds its guest broken, has done its job. */
const hasOwnProblem = (says: TranslatableMessage): boolean => blamesBackup(says) || isUpdateFailure(says)

export function problemOf({ window, recurring }: RecurringSchedule, now: number): ScheduleProblem | null {
  const { paused, results, definition } = recurring
  if (paused) return paused.reason && { kind: 'stopped', says: paused.reason }
  const { kind } = definition.action
  const last = results.find(
    ({ state, dueAt }) => state !== 'skipped' && (state !== 'running' || now - dueAt > longestRunSec),
  )
  const waitSec = kind === 'restore-test' ? catchUpSec[kind] + overdueSec : overdueSec
  if (now - window.from > waitSec || last?.state === 'running')
    return { kind: 'stopped', says: say('schedule.overdue') }
  // A new token does not reach a run that has begun.
  if (last?.says && isWaitingForUser(last)) return { kind: 'failed', says: last.says }
  // Editing the schedule is the usual fix, and the next time may be weeks away.
  if (!last || last.dueAt + last.lateSec < recurring.savedAt || (last.state !== 'failed' && last.state !== 'missed'))
    return null
  return last.says && hasOwnProblem(last.says) ? null : { kind: 'failed', says: last.says ?? say('schedule.missed') }
}

export const isWaitingForUser = ({ says }: ScheduleResult): boolean => says?.key === 'schedule.run-waits'

export function toScheduleRow(schedule: RecurringSchedule, viewer: Viewer, now: number): ScheduleRow {
  const { id, user, window, run, recurring } = schedule
  const { definition, owner, paused, results } = recurring
  return {
    id,
    title: titleOf(definition.action, viewer),
    definition,
    owner,
    token: user,
    paused,
    next: paused ? null : { at: window.from, run },
    results: [...results],
    problem: problemOf(schedule, now)?.says ?? null,
    mayEdit: mayEdit(viewer, schedule),
  }
}
