import type { RunPlan } from '@steward/contracts'
import { useT } from '../messages/index.ts'
import { CodeLines } from '../ui/index.ts'
import { Checks } from './Checks.tsx'
import { ableIn } from './group-checks.ts'
import { Impact, PlanNotes } from './PlanNotes.tsx'
import { sayText } from './say-run.ts'
import { StepCall } from './StepCall.tsx'

/** A plan in a dialog or an open row: loss, checks and commands. Its steps are on the plan's page. */
export function PlanSummary({ plan }: { plan: RunPlan }) {
  const t = useT()
  const { impact, steps } = plan
  const commands = steps.flatMap(({ act }) => (act.kind === 'pve' && act.shell !== null ? [sayText(t, act.shell)] : []))
  const withoutCommand = steps.filter(({ act }) => act.kind !== 'look' && (act.kind !== 'pve' || act.shell === null))
  return (
    <div className="grid grid-cols-1 content-start gap-3 text-sm">
      {(impact.data !== 'none' || impact.downtime !== 'none' || impact.says) && <Impact impact={impact} />}
      {plan.checks.length > 0 && <Checks checks={plan.checks} {...ableIn(plan)} small />}
      <PlanNotes plan={plan} />
      <div className="-mt-2 empty:hidden">
        {commands.length > 0 && <CodeLines commands={commands} />}
        {withoutCommand.map(({ id, act }) => (
          <StepCall key={id} act={act} />
        ))}
      </div>
    </div>
  )
}
