import type { TranslatableMessage } from '@steward/contracts'
import { initialStatus, transition, type RunRecord } from '@steward/runbooks'
import type { RecordFromPlan, Schedule } from '../../../data/store/tables/schedules.ts'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { recordFromPlan } from '../plan/from-plan.ts'
import type { PreparedPlan } from '../plan/plans.ts'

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
  return { plan, record: newRecord(schedule, record, { startedAt: at, hasBegun: true }) }
}

export type SkipReason = { state: 'cancelled' | 'given-up' | 'failed'; problem: TranslatableMessage | null }

/** The run that records why a schedule did not start it, so that its id stays valid. */
export function skippedRun(schedule: Schedule, { state, problem }: SkipReason, at: number): StoredRun {
  const { confirmed, recurrence, window, createdAt } = schedule
  const startedAt = recurrence ? Math.min(window.from, at) : createdAt
  const record = newRecord(schedule, confirmed.record, { startedAt, hasBegun: false })
  transition(record, { kind: 'problem', problem })
  transition(record, { kind: 'stop', state, at })
  return { record, plan: confirmed.plan }
}

function newRecord(
  { run, key, cluster, user, actor, address, window, createdAt, follows, confirmed }: Schedule,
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
    planned: { ...window, at: createdAt, hash: confirmed.hash, hasBegun, ...(follows !== null && { follows }) },
  }
}
