import { Link, Navigate } from '@tanstack/react-router'
import { useId, useState } from 'react'
import { FormError, ErrorNotice, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Dialog, Loading, Notice } from '../../ui/index.ts'
import { toPlanSearch, type RunRequest } from '../run-request.ts'
import { translateRunMessage } from '../run-strings.ts'
import { needsFullPlan } from './needs-full-plan.ts'
import { PlanChoice, PlanField } from './PlanOptions.tsx'
import { PlanSummary } from './PlanSummary.tsx'
import { scheduleSearchOf } from './schedule-search.ts'
import { StartBar } from './StartBar.tsx'
import { usePlan } from './use-plan.ts'

type Props = { runRequest: RunRequest; title: string; onClose: () => void; onStarted: (id: number) => void }

/** Confirms a change where its button was pressed. */
export function PlanDialog({ runRequest: first, title, onClose, onStarted }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const formId = useId()
  const [runRequest, setRunRequest] = useState(first)
  const view = usePlan(runRequest, onStarted)
  const { plan, error } = view
  const fullPlan = paths.planRun(cluster, toPlanSearch(runRequest))
  if (plan && needsFullPlan(plan)) return <Navigate {...fullPlan} />
  const cancel = <Button onClick={onClose}>{t('cancel')}</Button>
  return (
    <Dialog open onClose={onClose} title={plan ? translateRunMessage(t, plan.title) : title}>
      <PlanField runRequest={runRequest} formId={formId} onChange={setRunRequest} />
      {plan ? (
        <>
          {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
          <PlanSummary plan={plan} showsValues={plan.runbook.endsWith('-put-back')} />
          <PlanChoice runRequest={runRequest} onChange={setRunRequest} />
          <StartBar plan={plan} view={view} formId={formId} mayWait={scheduleSearchOf(plan) !== null} stacked>
            {cancel}
          </StartBar>
          <Link {...fullPlan} className="link-action tap justify-self-center text-sm">
            {t('run:fullPlan')}
          </Link>
        </>
      ) : (
        <>
          {!error ? (
            <Loading rows={3} what={t('run:planReading')} />
          ) : error.code === 'bad-input' ? (
            <FormError error={error} />
          ) : (
            <ErrorNotice error={error} onAgain={view.again} />
          )}
          {cancel}
        </>
      )}
    </Dialog>
  )
}
