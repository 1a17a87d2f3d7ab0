import { type RunPlan, uncheckedRequest } from '@steward/contracts'
import { type ReactNode, useEffect } from 'react'
import { FormError, useClusterId } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import {
  followRun,
  needsFullPlan,
  PlanDetails,
  PlanError,
  PlanSummary,
  StartBar,
  toPlanSearch,
  usePlan,
  type RunRequest,
} from '../runs/index.ts'
import { ButtonLink, Loading, Notice } from '../ui/index.ts'

type PlanProps = {
  runRequest: RunRequest
  label: string
  formId: string
  /** Nothing has been edited, so the plan is only shown for its checks. */
  isPreview?: boolean
  renderDetails?: (plan: RunPlan) => ReactNode
  /** For a caller that shows the values before and after. */
  onPlan?: (plan: RunPlan | null) => void
  startAt?: { from: number; until: number } | undefined
  /** The dialog has its own Details, and offers to schedule the change. */
  isInDialog?: boolean
  /** By default the progress bar follows the run. */
  onStarted?: ((id: number) => void) | undefined
  cancel: ReactNode
  onClose: () => void
}

/** A row does not show the steps, which otherwise say that they can be undone. */
function withUndo(plan: RunPlan): RunPlan {
  const undos = plan.steps.flatMap(({ undo }) => undo ?? [])
  if (undos.length === 0 || undos.some((undo) => !undo.possible || undo.onlyIfFailed)) return plan
  return { ...plan, checks: [...plan.checks, { id: 'undo', level: 'ok', says: { key: 'config.can-undo' } }] }
}

/** The plan beside the fields of an open row, with its start button. */
export function RowPlan({
  runRequest,
  cancel,
  onClose,
  isPreview,
  renderDetails,
  onPlan,
  onStarted,
  isInDialog = false,
  ...start
}: PlanProps) {
  const t = useT()
  const cluster = useClusterId()
  const view = usePlan(runRequest, (id) => {
    if (onStarted) onStarted(id)
    else followRun(cluster, id)
    onClose()
  })
  const { plan, error } = view
  useEffect(() => onPlan?.(plan), [onPlan, plan])
  if (!plan)
    return (
      <>
        {!error ? (
          <form
            id={start.formId}
            onSubmit={(event) => {
              event.preventDefault()
              view.pressEarly()
            }}
          >
            {' '}
            <Loading rows={3} what={t('run:planReading')} />
          </form>
        ) : error.code === 'bad-input' ? (
          <FormError error={error} />
        ) : (
          <PlanError error={error} runRequest={runRequest} onAgain={view.again} />
        )}
        <p className="-ms-2">{cancel}</p>
      </>
    )
  // The plan's own input has a reference in place of a password.
  const fullPlan = paths.planRun(cluster, toPlanSearch(uncheckedRequest(plan)))
  return (
    <>
      {view.isOther && view.startError?.code !== 'run-plan-changed' && (
        <Notice tone="warn">{t('run:planChanged')}</Notice>
      )}
      <PlanSummary
        plan={isPreview ? { ...plan, steps: [] } : plan}
        onEdit={null}
        onLeave={onClose}
        showsValues={view.isOther && !onPlan}
        showsComparison={!onPlan}
      />
      {renderDetails?.(plan)}
      {isPreview ? (
        <p className="-ms-2">{cancel}</p>
      ) : needsFullPlan(plan) ? (
        <p className="flex gap-2">
          <ButtonLink {...fullPlan}>{t('run:fullPlan')}</ButtonLink>
          {cancel}
        </p>
      ) : (
        <StartBar plan={plan} view={view} hasDetails mayWait={isInDialog && !onStarted} {...start}>
          {cancel}
        </StartBar>
      )}
      {!isInDialog && !isPreview && <PlanDetails plan={withUndo(plan)} onOverride={view.override} />}
    </>
  )
}
