import type { GuestRow, RunCheck, ScheduleResult, TranslatableMessage } from '@steward/contracts'
import { say } from '@steward/runbooks'
import type { RecurringSchedule } from '../../data/store/tables/schedules.ts'
import type { Actor } from '../../users/access/actor.ts'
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
  | { kind: 'start'; made: PreparedPlan; omitted: TranslatableMessage | null; leftOut?: readonly GuestRow[] }
  | { kind: 'wait' }
  | { kind: 'pause'; reason: TranslatableMessage }
  | { kind: Extract<ScheduleResult['state'], 'failed' | 'missed' | 'nothing-to-do'>; says: TranslatableMessage }

export const nothingToDo: FiringOutcome = { kind: 'nothing-to-do', says: say('schedule.nothing-to-do') }

const blocksOf = ({ plan }: PreparedChild): RunCheck[] => plan.checks.filter(({ level }) => level === 'block')

export function whyNotStarted(made: PreparedChild): TranslatableMessage {
  const [missing] = made.plan.missing
  if (missing) return say('planned.missing', { privilege: missing.privilege, path: missing.path })
  const blocks = blocksOf(made)
  const block = blocks.find(({ passes }) => !passes) ?? blocks[0]
  return block ? reasonOf(block) : say('schedule.busy')
}

/** A schedule's token sees fewer problems than its owner. The rule names no object, and lets the owner find it. */
export const reasonOf = ({ id, says }: RunCheck): TranslatableMessage =>
  says.key === 'safety.problem-hidden' ? say('safety.problem', { rule: id.replace(/^.*?problem-/, '') }) : says
