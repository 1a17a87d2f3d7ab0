import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { ClusterFrame, clusterAuditPermission, PveQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { formatDateTime } from '../../format/index.ts'
import { InlineRun, useOpenEditor } from '../../inline-run/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { confirmRun, isRunFinished, useOfferedRunbooks } from '../../runs/index.ts'
import { Button, PageHead, sanitizeInlineName, SelectField, StatusLabel, Step, Steps } from '../../ui/index.ts'
import { useRestoreTests } from '../restore-tests/index.ts'
import { LatestRun, useLatestRun } from './LatestRun.tsx'
import { StorageStep } from './StorageStep.tsx'
import { TestStep } from './TestStep.tsx'
import { type Progress, useProgress } from './use-progress.ts'

/** Leads from no backups at all to a backup whose restore has been tested. */
export function FirstBackupPage() {
  const t = useT()
  const progress = useProgress()
  const { source, storages, chosen, storage, job, guest, backup, change } = progress
  const [test] = useRestoreTests().testsOf(guest?.vmid ?? 0)
  const steps: { title: string; isDone: boolean; content: ReactNode }[] = [
    {
      title: t('firstBackup:storage'),
      isDone: storage !== undefined,
      content: <StorageStep storages={storages} chosen={chosen} onChoose={(id) => change({ storage: id })} />,
    },
    { title: t('firstBackup:job'), isDone: job !== undefined, content: <JobStep {...progress} /> },
    { title: t('firstBackup:backup'), isDone: backup !== undefined, content: <BackupStep {...progress} /> },
    { title: t('firstBackup:test'), isDone: test?.result === 'proven', content: <TestStep {...progress} /> },
  ]
  const current = steps.findIndex(({ isDone }) => !isDone)
  return (
    <>
      <PageHead title={t('actions:first-backup')} lead={t('firstBackup:lead')} />
      <ClusterFrame source={source}>
        <Steps label={t('actions:first-backup')}>
          {steps.map(({ title, content }, at) => {
            const variant = current === -1 || at < current ? 'done' : at === current ? 'now' : 'wait'
            return (
              <Step key={title} number={at + 1} variant={variant} title={title} as="h2">
                {variant !== 'wait' && <div className="grid grid-cols-1 gap-3 pt-1.5 text-sm">{content}</div>}
              </Step>
            )
          })}
        </Steps>
      </ClusterFrame>
    </>
  )
}

function JobStep({ storage = '', jobs, job }: Progress) {
  const t = useT()
  const cluster = useClusterId()
  const mayCreate = useOfferedRunbooks().has('backup-job-create')
  const { open, setOpen, close } = useOpenEditor()
  const label = t('actions:create-backup-job')
  if (job)
    return (
      <StatusLabel mark="ok" wrap>
        {t('firstBackup:jobDone', { schedule: sanitizeInlineName(job.schedule ?? '', 60), storage })}{' '}
        <Link {...paths.backups(cluster)} className="link">
          {t('findings:verb-jobs')}
        </Link>
      </StatusLabel>
    )
  if (open)
    return <InlineRun title={label} runbook="backup-job-create" given={{ storage }} label={label} onClose={close} />
  return (
    <PveQueryBoundary query={jobs} right={clusterAuditPermission}>
      {() => (
        <>
          <p className="text-ink-2">{t('firstBackup:jobWhy')}</p>
          <p>
            <Button
              variant="primary"
              data-edit="job"
              off={mayCreate ? null : t('actions:off-forbidden')}
              onClick={() => setOpen('job')}
            >
              {label}
            </Button>
          </p>
        </>
      )}
    </PveQueryBoundary>
  )
}

function BackupStep({ storage = '', guests, guest, backup, change }: Progress) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const mayBackUp = useOfferedRunbooks().has('guest-backup')
  const run = useLatestRun({ runbook: 'guest-backup', subject: guest?.id ?? '' })
  if (!guest) return <p className="text-ink-2">{t('firstBackup:noGuests')}</p>
  const label = t('actions:backup')
  return (
    <>
      <p className="text-ink-2">{t('firstBackup:backupWhy')}</p>
      <div className="flex flex-wrap items-end gap-3">
        <div className="w-72 max-w-full">
          <SelectField
            label={t('storage:guest')}
            value={guest.id}
            onChange={({ target }) => change({ vmid: target.value })}
          >
            {guests.map(({ id, name }) => (
              <option key={id} value={id}>
                {name === null ? id : `${sanitizeInlineName(name, 63)} (${id})`}
              </option>
            ))}
          </SelectField>
        </div>
        {!backup && (
          <Button
            size="field"
            variant="primary"
            busy={run !== undefined && !isRunFinished(run)}
            off={mayBackUp ? null : t('actions:off-forbidden')}
            onClick={() => {
              change({ storage, vmid: guest.id })
              confirmRun(cluster, { runbook: 'guest-backup', input: { vmid: guest.vmid, storage } }, label)
            }}
          >
            {label}
          </Button>
        )}
      </div>
      {backup ? (
        <StatusLabel mark="ok" wrap>
          {t('firstBackup:backupDone', { time: formatDateTime(backup.takenAt, locale), storage })}
        </StatusLabel>
      ) : (
        run?.state !== 'succeeded' && <LatestRun runbook="guest-backup" subject={guest.id} />
      )}
    </>
  )
}
