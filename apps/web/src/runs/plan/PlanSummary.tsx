import type { RunPlan } from '@steward/contracts'
import { cx, sanitizeInlineName } from '../../ui/index.ts'
import { PlanComparison } from './BeforeAndAfter.tsx'
import { Checks } from './Checks.tsx'
import { includedGuestsOf, isPassed } from './group-checks.ts'
import { PlanImpact, PlanNotes } from './PlanNotes.tsx'
import type { PlanPlace } from './WaysOut.tsx'
import { netChanges } from './net-changes.ts'

type Props = PlanPlace & { plan: RunPlan; showsValues?: boolean; showsComparison?: boolean }

/** What a user must read before the button: the impact, and the checks that have not passed. */
export function PlanSummary({ showsValues = false, showsComparison = true, ...place }: Props) {
  const { plan, isPage } = place
  const values = netChanges(plan.steps.flatMap(({ change }) => change))
  const checks = plan.checks.filter((check) => !isPassed(check))
  return (
    <div className={cx('grid grid-cols-1 content-start gap-3 empty:hidden', !isPage && 'text-sm')}>
      {!plan.blocked && <PlanImpact impact={plan.impact} />}
      {showsComparison && <PlanComparison plan={plan} />}
      {showsValues && !plan.comparison && values.length > 0 && (
        <ul className="grid gap-0.5 wrap-anywhere">
          {values.map(({ what, from, to }) => (
            <li key={`${what} ${from} ${to}`}>
              <span className="text-ink-3">{sanitizeInlineName(what, 40)}</span> {sanitizeInlineName(from ?? '–', 80)} →{' '}
              <b className="font-medium">{sanitizeInlineName(to ?? '–', 80)}</b>
            </li>
          ))}
        </ul>
      )}
      {checks.length > 0 && <Checks checks={checks} {...includedGuestsOf(plan)} small={!isPage} place={place} />}
      <PlanNotes plan={plan} />
    </div>
  )
}
