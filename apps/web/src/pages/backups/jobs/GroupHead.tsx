import type { BackupHistory, BackupJobRow } from '@steward/contracts'
import { lazy, Suspense, useRef } from 'react'
import { useNow } from '../../../api/index.ts'
import { formatAge } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { useOfferedRunbooks } from '../../../runs/index.ts'
import { Button, DotSeparated, Loading, sanitizeInlineName, StatusLabel, WithRunStrings } from '../../../ui/index.ts'
import { jobNameOf, retentionText, scheduleText } from './job-text.ts'
import { JobMenu, RunJobButton } from './JobActions.tsx'

const JobEditor = lazy(async () => ({ default: (await import('./JobEditor.tsx')).JobEditor }))

type Props = { history: BackupHistory; isEdited: boolean; onEdit: (isEdited: boolean) => void }

const nameClass = 'me-1.5 inline text-base font-semibold text-ink'

/** The line above a job's guests, or above those in no job. */
export function GroupHead({ job, ...props }: Props & { job: BackupJobRow | null }) {
  const t = useT()
  if (job) return <JobHead job={job} {...props} />
  return <h2 className={nameClass}>{t(props.history.jobs === null ? 'shell:guests' : 'backups:noJob')}</h2>
}

function JobHead({ job, history, isEdited, onEdit }: Props & { job: BackupJobRow }) {
  const { t, locale } = useLocale()
  const editButton = useRef<HTMLButtonElement>(null)
  const { nextRun, node, pool } = job
  const now = useNow()
  const wait = nextRun === null || nextRun < now ? null : formatAge(nextRun - now, locale)
  const rules = job.keep ?? job.storageKeep
  const close = () => {
    onEdit(false)
    editButton.current?.focus()
  }
  return (
    <div role="group" aria-label={jobNameOf(job)}>
      <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2 pt-2 max-sm:pb-1.5">
        <div className="min-w-0 flex-[1_1_18rem] wrap-anywhere">
          <h2 className={nameClass}>{jobNameOf(job)}</h2>{' '}
          <span className="text-ink-3">
            <DotSeparated>
              {[
                !job.isEnabled && <StatusLabel mark="paused">{t('backups:paused')}</StatusLabel>,
                scheduleText(t, job),
                pool !== null && t('backups:onlyPool', { pool: sanitizeInlineName(pool) }),
                node !== null && t('backups:onlyOn', { node: sanitizeInlineName(node) }),
                rules && retentionText(t, rules),
                wait !== null && t('backups:nextIn', { wait }),
                job.guests.length === 0 && t('backups:emptyJob'),
              ]}
            </DotSeparated>
          </span>
        </div>
        <div className="flex gap-1.5 touch:gap-3">
          <RunJobButton job={job} />
          {useOfferedRunbooks().has('backup-job-edit') && (
            <Button ref={editButton} size="small" aria-expanded={isEdited} onClick={() => onEdit(!isEdited)}>
              {t('backups:editJob')}
            </Button>
          )}
          <JobMenu job={job} />
        </div>
      </div>
      {isEdited && (
        <div className="mt-2 mb-1 min-h-50 rounded-lg border border-line-2 bg-sheet p-4 text-ink max-sm:px-3">
          <WithRunStrings fallback={<Loading rows={3} />}>
            <Suspense fallback={<Loading rows={3} />}>
              <JobEditor job={job} history={history} onClose={close} />
            </Suspense>
          </WithRunStrings>
        </div>
      )}
    </div>
  )
}
