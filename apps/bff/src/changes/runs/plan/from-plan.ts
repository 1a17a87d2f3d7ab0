import type { RunPlan } from '@steward/contracts'
import { findRunbook, newStepRecord, readingsVersionOf } from '@steward/runbooks'
import type { RecordFromPlan } from '../../../data/store/tables/schedules.ts'
import type { StoredPlan } from '../../../data/store/tables/stored-run.ts'
import { overridesIn } from './override.ts'
import type { PreparedPlan } from './plans.ts'

/** The fields of a run's record that come from its plan. */
export function recordFromPlan({ plan, input, readings, locks, elsewhere }: PreparedPlan): {
  plan: StoredPlan
  record: RecordFromPlan
} {
  const { runbook, title, subject, checks, impact, steps } = plan
  const overrides = overridesIn(checks)
  return {
    plan: { title, subject, holds: locks, checks, impact },
    record: {
      runbook,
      input,
      facts: readings,
      readingsVersion: readingsVersionOf(findRunbook(runbook)),
      elsewhere,
      viaSsh: nodesViaSsh(plan),
      ...(overrides.length > 0 && { overrides }),
      steps: steps.map((step) => newStepRecord(step.id)),
    },
  }
}

const nodesViaSsh = ({ steps }: RunPlan): string[] => [
  ...new Set(steps.flatMap(({ act }) => (act.kind === 'shell' && act.by === 'ssh' ? [act.node] : []))),
]
