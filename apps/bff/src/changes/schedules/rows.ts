import type { ScheduleRow } from '@steward/contracts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { isAdminOfAllGuests, mayUseSsh, type Viewer } from '../../users/access/actor.ts'
import { titleOf } from './guests.ts'
import { problemOf } from './verdict.ts'

export const maySee = (viewer: Viewer, { cluster, recurring }: RecurringSchedule): boolean =>
  cluster === viewer.cluster.record.id && (recurring.owner === viewer.user || isAdminOfAllGuests(viewer))

export const mayEdit = ({ user }: Viewer, { actor }: RecurringSchedule): boolean =>
  actor.kind !== 'token' || actor.sshNodes === undefined || mayUseSsh(user)

export function toScheduleRow(schedule: RecurringSchedule, viewer: Viewer, now: number): ScheduleRow {
  const { id, user, window, run, recurring } = schedule
  const { definition, owner, paused, results } = recurring
  return {
    id,
    title: titleOf(definition.action, viewer, recurring),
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
