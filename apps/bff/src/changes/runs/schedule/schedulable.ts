import { scheduleLimits, type PlannedStep, traitsOf } from '@steward/contracts'
import { findRunbook } from '@steward/runbooks'
import { AppError } from '../../../runtime/app-error.ts'
import { overridesIn } from '../plan/override.ts'
import type { PreparedPlan } from '../plan/plans.ts'

const { farthestSec, longestWindowSec } = scheduleLimits

/** Throws for an invalid window, and for a change that needs its user or a declaration about the current moment. */
export function assertSchedulable(
  { plan, input, readings }: PreparedPlan,
  { from, until }: { from: number; until: number },
  now: number,
) {
  const { steps, declares, runbook } = plan
  if (overridesIn(plan.checks).length > 0)
    throw new AppError('bad-input', 'A change with an override cannot be scheduled. Start it now.', {
      reason: { key: 'schedule-override' },
    })
  const erasesDisk = plan.effects?.some(({ kind }) => kind === 'erases-disk')
  // A schedule only compares the list of a batch's child runs, so it would miss that one of them now deletes more.
  const { together, isSequence } = findRunbook(runbook)?.batch?.(input, readings) ?? {}
  // A new token's secret can only be fetched for an hour.
  if (erasesDisk || traitsOf(runbook).makesToken || together || isSequence)
    throw new AppError('bad-input', 'This change cannot be scheduled. Start it now.', {
      reason: { key: 'schedule-impossible' },
    })
  if (declares !== null || steps.some(isByHand))
    throw new AppError('bad-input', 'This change has a manual step. Start it now.', {
      reason: { key: 'schedule-manual' },
    })
  if (from > now + farthestSec)
    throw new AppError('bad-input', 'The start must be within the next seven days.', {
      reason: { key: 'schedule-too-far' },
    })
  if (until <= Math.max(from, now) || until - from > longestWindowSec)
    throw new AppError('bad-input', 'The latest start must be in the future, and up to 24 hours after the start.', {
      reason: { key: 'schedule-window' },
    })
}

const isByHand = ({ act }: PlannedStep) => act.kind === 'person' || (act.kind === 'shell' && act.by === 'hand')
