import type { RunPlan } from '@steward/contracts'
import type { Step } from '../step.ts'

export const deletedBy = (steps: readonly Step[]): string[] => steps.flatMap(({ deletes = [] }) => deletes)

type Declared = Pick<RunPlan, 'subject' | 'title' | 'impact' | 'confirm'>

/**
 * Clients decide from the impact whether a plan is harmless. So what a step deletes is a loss even if its runbook has
 * declared none, and deleted data needs a typed name.
 */
export function withDeletions<Plan extends Declared>(plan: Plan, steps: readonly Step[]): Plan {
  if (deletedBy(steps).length === 0) return plan
  const { subject, title, impact } = plan
  const data = impact.data === 'none' ? 'lost' : impact.data
  const name = String((subject.kind === 'guest' && title.params?.['name']) || subject.id)
  const confirm = plan.confirm ?? (data === 'lost' || data === 'old-backups' ? name : null)
  return { ...plan, impact: { ...impact, data }, confirm }
}
