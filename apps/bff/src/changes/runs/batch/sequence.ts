import type { RunCheck, RunPlan } from '@steward/contracts'
import type { ChildPlan } from './plan-batch.ts'

/** Shows a batch as one change: a child run's block is its own, and the user types the same name as for that run. */
export function asSequence(batch: RunPlan, own: RunPlan, children: readonly ChildPlan[]): RunPlan {
  const plans = children.map(({ plan }) => plan)
  // A check that has passed on an assumption would describe a state that does not exist yet, and that a
  // preparation moves no guest is not true of the whole change.
  const checks = children.flatMap(({ child, plan }) =>
    plan.checks.filter(({ id, level, informs }) => (!child.assumes && id !== 'moves') || informs || level !== 'ok'),
  )
  // The batch's title does not say which disk, snapshot or action is meant.
  const named = children.flatMap(({ child, plan }): RunCheck[] =>
    child.id === 'main' ? [{ id: 'main', level: 'ok', says: plan.title, informs: true }] : [],
  )
  const declares = plans.find((plan) => plan.declares)?.declares ?? null
  const confirms = new Set(plans.flatMap(({ confirm }) => confirm ?? []))
  const restarts = batch.impact.affected?.some(({ how }) => how === 'restarted')
  return {
    ...batch,
    checks: [
      ...new Map([...own.checks, ...named, ...checks].map((check) => [JSON.stringify(check.says), check])).values(),
    ],
    confirm: confirms.size > 0 ? [...confirms].join(' ') : null,
    declares,
    impact: restarts ? { ...batch.impact, downtime: 'restart' } : batch.impact,
  }
}
