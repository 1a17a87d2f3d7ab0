import type { BackupHistory, BackupJobRow, RunPlan } from '@steward/contracts'
import { useState } from 'react'
import { serverNow } from '../../../api/index.ts'
import { useGuests } from '../../../cluster/index.ts'
import { useT } from '../../../messages/index.ts'
import { BeforeAndAfter, EditorFrame, RowPlan } from '../../../row-editor/index.ts'
import { describeJobChanges } from './job-changes.ts'
import { invalidFields, rulesOf, toEditInput, toJobValues } from './job-values.ts'
import { JobFields } from './JobFields.tsx'
import { RetentionPreview } from './RetentionPreview.tsx'

type Props = { job: BackupJobRow; history: BackupHistory; onClose: () => void }

/** A job's fields, and beside them the plan of what has been changed. */
export function JobEditor({ job, history, onClose }: Props) {
  const t = useT()
  const [before] = useState(() => toJobValues(job))
  const [values, setValues] = useState(before)
  const changed = toEditInput(job.id, before, values)
  const rules = rulesOf(values) ?? (values.storage === job.storage ? job.storageKeep : null)
  const changes = describeJobChanges(t, useGuests().rows, { opened: before, now: toJobValues(job), edited: values })
  return (
    <EditorFrame
      fields={<JobFields values={values} onChange={setValues} />}
      comparison={<BeforeAndAfter changes={changes} />}
      onClose={onClose}
    >
      {(frame) =>
        invalidFields(values).size > 0 ? (
          <>
            <p className="text-ink-3">{t('backups:completeFields')}</p>
            <p className="-ms-2">{frame.cancel}</p>
          </>
        ) : (
          <RowPlan
            // The unchanged schedule gives a plan that shows the next runs before anything is edited.
            runRequest={{ runbook: 'backup-job-edit', input: changed ?? { id: job.id, schedule: before.schedule } }}
            isPreview={changed === null}
            label={t('backups:saveJob')}
            renderDetails={(plan) =>
              rules && <RetentionPreview {...{ job, values, history, rules }} at={nextRunOf(plan)} />
            }
            onClose={onClose}
            {...frame}
          />
        )
      }
    </EditorFrame>
  )
}

/** Only PVE can evaluate a schedule, and the plan has its answer. */
function nextRunOf({ checks }: RunPlan): number {
  const first = checks.find(({ id }) => id === 'schedule')?.says.params?.['first']
  return Date.parse(String(first).replace(' UTC', 'Z').replace(' ', 'T')) / 1000 || serverNow()
}
