import type { ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { say } from '@steward/runbooks'
import { jobVerdict, type JobTarget } from '@steward/verdicts'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import { kindOf } from './action-kinds.ts'

/** `vmids`: the guests that did not get what was due; empty if that concerns the whole schedule. */
export type ScheduleProblem = { kind: 'failed' | 'stopped'; says: TranslatableMessage; vmids: number[] }

type Schedule = Pick<RecurringSchedule, 'window' | 'recurring'>

/** A time that still waits after this long is reported, although it may yet be caught up. */
const overdueSec = 2 * 3600
/** A run that takes this long has probably been waiting for something that does not come. */
const longestRunSec = 24 * 3600
/** A package mirror that is down for a day or two needs nobody. */
const uncheckedSec = 2.5 * 86_400

export const isWaitingForUser = ({ says }: ScheduleResult): boolean => says?.key === 'schedule.run-waits'

const isMissing = (dueAt: number, graceSec: number, now: number): boolean =>
  jobVerdict({
    isEnabled: true,
    dueTimes: [dueAt],
    graceSec,
    targets: [{ id: 'all', results: [], includedSince: 0, known: { from: 0, until: now } }],
  }).state === 'missing'

/** The guests that a result names, or else the schedule as a whole. */
function targetsOf({ recurring }: Schedule, last: ScheduleResult, now: number): JobTarget[] {
  const at = last.dueAt + last.lateSec
  const known = { from: 0, until: now }
  const { undelivered = [], says } = last
  const kind = kindOf(recurring.definition.action)
  if (kind.isFailureHarmless && undelivered.length > 0)
    return undelivered.map(({ vmid, since }) => ({ id: String(vmid), results: [], includedSince: since, known }))
  // Editing the schedule is the usual fix, and the next time may be weeks away.
  if (at < recurring.savedAt && !isWaitingForUser(last)) return []
  const isOk =
    (last.state !== 'failed' && last.state !== 'missed') || (says !== null && kind.hasOwnProblem?.(says) === true)
  const ids = undelivered.length > 0 ? undelivered.map(({ vmid }) => String(vmid)) : ['all']
  return ids.map((id) => ({ id, results: [{ at, isOk }], includedSince: at, known }))
}

/** Whether a schedule has delivered what was due. Its row and its problem both show this. */
export function problemOf(schedule: Schedule, now: number): ScheduleProblem | null {
  const { paused, results, definition } = schedule.recurring
  if (paused) return paused.reason && { kind: 'stopped', says: paused.reason, vmids: [] }
  const { waitsLong, catchUpSec } = kindOf(definition.action)
  const last = results.find(
    ({ state, dueAt }) => state !== 'skipped' && (state !== 'running' || isMissing(dueAt, longestRunSec, now)),
  )
  const waitSec = waitsLong ? catchUpSec + overdueSec : overdueSec
  if (isMissing(schedule.window.from, waitSec, now) || last?.state === 'running')
    return { kind: 'stopped', says: say('schedule.overdue'), vmids: [] }
  if (!last) return null
  const { targets } = jobVerdict({
    isEnabled: true,
    dueTimes: (last.undelivered ?? []).map(({ since }) => since).toSorted((a, b) => a - b),
    graceSec: uncheckedSec,
    targets: targetsOf(schedule, last, now),
  })
  const ids = [...targets].flatMap(([id, { state }]) => (state === 'failed' || state === 'missing' ? id : []))
  if (ids.length === 0) return null
  return {
    kind: 'failed',
    says: last.says ?? say('schedule.missed'),
    vmids: ids.filter((id) => id !== 'all').map(Number),
  }
}
