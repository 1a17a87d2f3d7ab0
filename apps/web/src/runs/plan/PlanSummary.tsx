import type { RunPlan } from '@steward/contracts'
import { useT } from '../../messages/index.ts'
import { CodeLines, Disclosure, sanitizeInlineName } from '../../ui/index.ts'
import { formatPlannedText } from '../run-strings.ts'
import { StepCall } from '../StepCall.tsx'
import { PlanComparison } from './BeforeAndAfter.tsx'
import { Checks } from './Checks.tsx'
import { includedGuestsOf } from './group-checks.ts'
import { PlanImpact, PlanNotes } from './PlanNotes.tsx'

type Props = { plan: RunPlan; showsValues?: boolean; showsComparison?: boolean }

/** A plan in a dialog or an open row: loss, checks and commands. Its steps are on the plan's page. */
export function PlanSummary({ plan, showsValues = false, showsComparison = true }: Props) {
  const t = useT()
  const { impact, steps } = plan
  const commands = steps.flatMap(({ act }) =>
    act.kind === 'pve' && act.shell !== null ? [formatPlannedText(t, act.shell)] : [],
  )
  // Many commands would push the button off the screen.
  const isScript = commands.length > 2
  const values = steps.flatMap(({ change }) => change)
  const withoutCommand = steps.filter(({ act }) => act.kind !== 'look' && (act.kind !== 'pve' || act.shell === null))
  return (
    <div className="grid grid-cols-1 content-start gap-3 text-sm">
      {(impact.data !== 'none' || impact.downtime !== 'none' || impact.says) && <PlanImpact impact={impact} />}
      {showsComparison && <PlanComparison plan={plan} />}
      {showsValues && !plan.comparison && values.length > 0 && (
        <ul className="grid gap-0.5 wrap-anywhere">
          {values.map(({ what, from, to }) => (
            <li key={what}>
              <span className="text-ink-3">{sanitizeInlineName(what, 40)}</span> {sanitizeInlineName(from ?? '–', 80)} →{' '}
              <b className="font-medium">{sanitizeInlineName(to ?? '–', 80)}</b>
            </li>
          ))}
        </ul>
      )}
      {plan.checks.length > 0 && <Checks checks={plan.checks} {...includedGuestsOf(plan)} small />}
      <PlanNotes plan={plan} />
      <div className="-mt-2 empty:hidden">
        {commands.length > 0 &&
          (isScript ? (
            <div className="pt-2">
              <Disclosure summary={t('run:commands')}>
                <CodeLines commands={commands} />
              </Disclosure>
            </div>
          ) : (
            <CodeLines commands={commands} />
          ))}
        {withoutCommand.map(({ id, act }) => (
          <StepCall key={id} act={act} />
        ))}
      </div>
    </div>
  )
}
