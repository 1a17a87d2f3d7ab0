import type { RunPlan } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { ErrorNotice, useClusterId } from '../facts/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { Button, Dialog, Loading, Notice } from '../ui/index.ts'
import { Checks } from './Checks.tsx'
import { ableIn } from './group-checks.ts'
import { Impact, PlanNotes } from './PlanNotes.tsx'
import { sayRun } from './say-run.ts'
import { StartBar } from './StartBar.tsx'
import { StepCall } from './StepCall.tsx'
import { usePlan } from './use-plan.ts'
import { toSearch, type Wanted } from './wanted.ts'

type Props = { wanted: Wanted; title: string; onClose: () => void; onStarted: (id: number) => void }

/** The same facts as the plan's page, asked where it was pressed. */
export function PlanDialog({ wanted, title, onClose, onStarted }: Props) {
  const t = useT()
  const view = usePlan(wanted, onStarted)
  const { plan, error } = view
  return (
    <Dialog open onClose={onClose} title={plan ? sayRun(t, plan.title) : title}>
      {error ? (
        <ErrorNotice error={error} onAgain={view.again} />
      ) : plan ? (
        <>
          {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
          <Facts plan={plan} wanted={wanted} />
          <StartBar plan={plan} view={view}>
            <Button look="quiet" onClick={onClose}>
              {t('cancel')}
            </Button>
          </StartBar>
        </>
      ) : (
        <Loading rows={3} what={t('run:planReading')} />
      )}
    </Dialog>
  )
}

function Facts({ plan, wanted }: { plan: RunPlan; wanted: Wanted }) {
  const t = useT()
  const cluster = useClusterId()
  return (
    <div className="grid content-start gap-4">
      <Checks checks={plan.checks} {...ableIn(plan)} />
      <Impact impact={plan.impact} />
      <PlanNotes plan={plan} />
      {plan.steps.map((step) => (
        <div key={step.id} className="text-sm">
          {step.act.kind === 'look' ? sayRun(t, step.title) : <StepCall act={step.act} />}
        </div>
      ))}
      <Link {...paths.planRun(cluster, toSearch(wanted))} className="link text-sm">
        {t('run:details')}
      </Link>
    </div>
  )
}
