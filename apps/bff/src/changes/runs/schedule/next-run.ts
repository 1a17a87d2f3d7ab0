import type { ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { initialStatus, transition, type RunRecord } from '@steward/runbooks'
import type {
  RecordFromPlan,
  RecurringSchedule,
  Schedule,
  ScheduleStatus,
} from '../../../data/store/tables/schedules.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { recordFromPlan } from '../plan/from-plan.ts'
import type { PreparedPlan } from '../plan/plans.ts'
import { nextTime } from './recurrence.ts'

export const waitingForTime: ScheduleStatus = { kind: 'waiting', reason: 'time' }

/** A schedule's next run as lists and pages show it before it exists. It is never stored or executed. */
export function previewRunOf(schedule: Schedule): StoredRun {
  const { confirmed, status, createdAt } = schedule
  const record = newRecord(schedule, confirmed.record, { startedAt: createdAt, hasBegun: false })
  if (status.kind === 'waiting') transition(record, { kind: 'pause', reason: status.reason })
  else {
    transition(record, { kind: 'problem', problem: status.problem })
    transition(record, { kind: 'stop', state: 'needs-attention', at: createdAt })
  }
  return { record, plan: confirmed.plan }
}

/** The run that a schedule starts, from the plan that was made just now. */
export function startedRun(schedule: Schedule, made: PreparedPlan, at: number): StoredRun {
  const { plan, record } = recordFromPlan(made)
  return { plan, record: newRecord({ ...schedule, ...made.runAs }, record, { startedAt: at, hasBegun: true }) }
}

export type SkipReason = { state: 'cancelled' | 'given-up' | 'failed'; problem: TranslatableMessage | null }

/** The run that records why a schedule did not start it, so that its id stays valid. */
export function skippedRun(schedule: Schedule, { state, problem }: SkipReason, at: number): StoredRun {
  const { confirmed, recurring, window, createdAt } = schedule
  const startedAt = recurring ? Math.min(window.from, at) : createdAt
  const record = newRecord(schedule, confirmed.record, { startedAt, hasBegun: false })
  transition(record, { kind: 'problem', problem })
  transition(record, { kind: 'stop', state, at })
  return { record, plan: confirmed.plan }
}

function newRecord(
  { id, run, key, cluster, user, actor, address, window, createdAt, follows, confirmed, recurring }: Schedule,
  planned: RecordFromPlan,
  { startedAt, hasBegun }: { startedAt: number; hasBegun: boolean },
): RunRecord {
  return {
    ...planned,
    ...initialStatus(user, actor),
    id: run,
    cluster,
    address,
    key,
    startedAt,
    parent: null,
    planned: {
      ...window,
      at: createdAt,
      hash: confirmed.hash,
      hasBegun,
      ...(follows !== null && { follows }),
      ...(recurring && { schedule: id }),
    },
  }
}

type Progress = Pick<RecurringSchedule, 'window' | 'status' | 'recurring'>

const keptResults = 10

/** A recurring schedule's state once it has dealt with one of its times. */
export function afterResult({ recurring }: RecurringSchedule, result: ScheduleResult, now: number): Progress {
  const results = [result, ...recurring.results].slice(0, keptResults)
  return waitingAfter({ ...recurring, results }, result.dueAt, now)
}

/** The state of a recurring schedule that waits for its first time after `after`. */
export function waitingAfter(recurring: RecurringSchedule['recurring'], after: number, now: number): Progress {
  // A recurrence without any time is refused when it is saved.
  const from = nextTime(recurring.definition.recurrence, after) ?? Number.MAX_SAFE_INTEGER
  return { window: { from, until: null }, status: waitingForTime, recurring: { ...recurring, calculatedAt: now } }
}
