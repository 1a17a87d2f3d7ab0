import type { RunPlan } from '@steward/contracts'
import { Navigate } from '@tanstack/react-router'
import { useState } from 'react'
import { FormError, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { Button, Dialog, Loading, Notice } from '../../ui/index.ts'
import { toPlanSearch, type RunRequest } from '../run-request.ts'
import { translateRunMessage } from '../run-strings.ts'
import { needsFullPlan } from './needs-full-plan.ts'
import { PlanSummary } from './PlanSummary.tsx'
import { scheduleSearchOf } from './schedule-search.ts'
import { StartBar } from './StartBar.tsx'
import { usePlan } from './use-plan.ts'
import { PlanDetails } from './PlanDetails.tsx'
import { PlanError } from './PlanError.tsx'
import { dialogChoices } from './dialog-choices.ts'

type Props = { runRequest: RunRequest; title: string; onClose: () => void; onStarted: (id: number) => void }

/** A dialog without fields must show the values that it writes, unless they only say that a guest stops. */
const impactSaysAll = ({ impact: { affected = [] } }: RunPlan): boolean => affected.some(({ how }) => how !== 'started')

/** Confirms a change where its button was pressed. */
export function PlanDialog({ runRequest: first, title, onClose, onStarted }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const [runRequest, setRunRequest] = useState(first)
  const view = usePlan(runRequest, onStarted)
  const { plan, error } = view
  const fullPlan = paths.planRun(cluster, toPlanSearch(runRequest))
  if (plan && needsFullPlan(plan)) return <Navigate {...fullPlan} />
  const Choice = dialogChoices[runRequest.runbook]
  const cancel = <Button onClick={onClose}>{t('cancel')}</Button>
  return (
    <Dialog open onClose={onClose} title={plan ? translateRunMessage(t, plan.title) : title}>
      {plan ? (
        <>
          {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
          <PlanSummary plan={plan} onLeave={onClose} showsValues={!impactSaysAll(plan)} />
          {Choice && <Choice runRequest={runRequest} onChange={setRunRequest} />}
          <StartBar plan={plan} view={view} mayWait={scheduleSearchOf(plan) !== null} stacked hasDetails>
            {cancel}
          </StartBar>
          <PlanDetails plan={plan} onOverride={view.override} />
        </>
      ) : (
        <>
          {!error ? (
            <Loading rows={3} what={t('run:planReading')} />
          ) : error.code === 'bad-input' ? (
            <FormError error={error} />
          ) : (
            <PlanError error={error} runRequest={runRequest} onAgain={view.again} />
          )}
          {cancel}
        </>
      )}
    </Dialog>
  )
}
