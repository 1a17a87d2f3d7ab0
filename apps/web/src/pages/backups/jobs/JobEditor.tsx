import type { BackupHistory, BackupJobRow, InputOf, RunPlan } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { serverNow } from '../../../api/index.ts'
import { ErrorNotice, FormError, useClusterId } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { followRun, PlanSummary, StartBar, toPlanSearch, usePlan } from '../../../runs/index.ts'
import { Button, Loading, Notice } from '../../../ui/index.ts'
import { invalidFields, rulesOf, toEditInput, toJobValues } from './job-values.ts'
import { JobFields } from './JobFields.tsx'
import { RetentionPreview } from './RetentionPreview.tsx'

type Props = { job: BackupJobRow; history: BackupHistory; onClose: () => void }

/** A job's fields, and beside them the plan of what has been changed. */
export function JobEditor({ job, history, onClose }: Props) {
  const t = useT()
  const formId = useId()
  const box = useRef<HTMLDivElement>(null)
  const [before] = useState(() => toJobValues(job))
  const [values, setValues] = useState(before)
  useEffect(() => box.current?.querySelector('input')?.focus(), [])
  const press = (event: KeyboardEvent) => {
    if (event.key === 'Escape') onClose()
    if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement) || event.nativeEvent.isComposing) return
    event.preventDefault()
    document.forms.namedItem(formId)?.requestSubmit()
  }
  const changed = toEditInput(job.id, before, values)
  const rules = rulesOf(values) ?? (values.storage === job.storage ? job.storageKeep : null)
  const cancel = (
    <Button variant="quiet" onClick={onClose}>
      {t('cancel')}
    </Button>
  )
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from the fields inside
    <div
      ref={box}
      className="grid grid-cols-1 gap-x-7 gap-y-3 lg:grid-cols-[minmax(0,6fr)_minmax(0,5fr)]"
      onKeyDown={press}
    >
      <JobFields values={values} onChange={setValues} />
      <div className="grid grid-cols-1 content-start gap-3 border-line max-lg:border-t max-lg:pt-3 lg:border-s lg:ps-7">
        {invalidFields(values).size > 0 ? (
          <>
            <p className="text-ink-3">{t('backups:completeFields')}</p>
            <p className="-ms-2">{cancel}</p>
          </>
        ) : (
          <JobPlan
            // The unchanged schedule gives a plan that shows the next runs before anything is edited.
            input={changed ?? { id: job.id, schedule: before.schedule }}
            isChanged={changed !== null}
            {...{ formId, cancel, onClose }}
            renderPreview={(at) => rules && <RetentionPreview {...{ job, values, history, rules, at }} />}
          />
        )}
      </div>
    </div>
  )
}

type PlanProps = {
  input: InputOf<'backup-job-edit'>
  isChanged: boolean
  formId: string
  cancel: ReactNode
  renderPreview: (nextRun: number) => ReactNode
  onClose: () => void
}

/** Only PVE can evaluate a schedule, and the plan has its answer. */
function nextRunOf({ checks }: RunPlan): number {
  const first = checks.find(({ id }) => id === 'schedule')?.says.params?.['first']
  return Date.parse(String(first).replace(' UTC', 'Z').replace(' ', 'T')) / 1000 || serverNow()
}

function JobPlan({ input, isChanged, formId, cancel, renderPreview, onClose }: PlanProps) {
  const t = useT()
  const cluster = useClusterId()
  const request = { runbook: 'backup-job-edit', input } as const
  const view = usePlan(request, (id) => {
    followRun(cluster, id)
    onClose()
  })
  const { plan, error } = view
  return (
    <>
      {view.isOther && <Notice tone="warn">{t('run:planChanged')}</Notice>}
      {plan ? (
        <>
          <PlanSummary plan={isChanged ? plan : { ...plan, steps: [] }} />
          {renderPreview(nextRunOf(plan))}
        </>
      ) : !error ? (
        <Loading rows={3} what={t('run:planReading')} />
      ) : error.code === 'bad-input' ? (
        <FormError error={error} />
      ) : (
        <ErrorNotice error={error} onAgain={view.again} />
      )}
      {plan && isChanged ? (
        <StartBar plan={plan} view={view} formId={formId} label={t('backups:saveJob')}>
          {cancel}
          <Link {...paths.planRun(cluster, toPlanSearch(request))} className="link-action tap ms-auto">
            {t('run:fullPlan')}
          </Link>
        </StartBar>
      ) : (
        <p className="-ms-2">{cancel}</p>
      )}
    </>
  )
}
