import type { RunCheck, ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Actor } from '../runs/actor.ts'
import type { Planner, PreparedChild, PreparedPlan } from '../runs/plan/plans.ts'

/** One time of a recurring schedule that has come. */
export type Firing = {
  schedule: RecurringSchedule
  actor: Actor
  dueAt: number
  now: number
  /** Whether there is time left to wait for a guest that is locked or being changed. */
  mayWait: boolean
  makePlan: Planner
}

/** What to do at that time. `omitted` explains guests that the run leaves out although it should not. */
export type FiringOutcome =
  | { kind: 'start'; made: PreparedPlan; omitted: TranslatableMessage | null }
  | { kind: 'wait' }
  | { kind: 'pause'; reason: TranslatableMessage }
  | { kind: Extract<ScheduleResult['state'], 'failed' | 'missed' | 'nothing-to-do'>; says: TranslatableMessage }

export const nothingToDo: FiringOutcome = { kind: 'nothing-to-do', says: say('schedule.nothing-to-do') }

const blocksOf = ({ plan }: PreparedChild): RunCheck[] => plan.checks.filter(({ level }) => level === 'block')

/** Whether a plan cannot start now, but probably can soon. */
export function isHeldUp(made: PreparedChild): boolean {
  const blocks = blocksOf(made)
  if (made.plan.missing.length > 0 || !blocks.every(({ passes }) => passes)) return false
  return blocks.length > 0 || made.plan.busyWith !== null
}

export function whyNotStarted(made: PreparedChild): TranslatableMessage {
  const [missing] = made.plan.missing
  if (missing) return say('planned.missing', { privilege: missing.privilege, path: missing.path })
  const blocks = blocksOf(made)
  return (blocks.find(({ passes }) => !passes) ?? blocks[0])?.says ?? say('schedule.busy')
}
