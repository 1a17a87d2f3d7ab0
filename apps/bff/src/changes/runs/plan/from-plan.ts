import type { RunPlan } from '@steward/contracts'
import { newStep, type RunRecord } from '@steward/runbooks'
import type { StoredPlan } from '../../../data/store/tables/runs.ts'
import { overridesIn } from './override.ts'
import type { Made } from './plans.ts'

/** The parts of a run's record that its plan decides. */
export function fromPlan({ plan, input, facts, holds, elsewhere }: Made): {
  plan: StoredPlan
  record: Pick<RunRecord, 'runbook' | 'input' | 'facts' | 'elsewhere' | 'viaSsh' | 'overrides' | 'steps'>
} {
  const { runbook, title, subject, checks, impact, steps } = plan
  const overrides = overridesIn(checks)
  return {
    plan: { title, subject, holds, checks, impact },
    record: {
      runbook,
      input,
      facts,
      elsewhere,
      viaSsh: nodesViaSsh(plan),
      ...(overrides.length > 0 && { overrides }),
      steps: steps.map((step) => newStep(step.id)),
    },
  }
}

const nodesViaSsh = ({ steps }: RunPlan): string[] => [
  ...new Set(steps.flatMap(({ act }) => (act.kind === 'shell' && act.by === 'ssh' ? [act.node] : []))),
]
