import { useNow } from '../../api/index.ts'
import { formatAge } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { StatusLabel, UnknownValue, UntrustedText } from '../../ui/index.ts'
import type { ReplicationJob, ReplicationStatus } from './use-replication-jobs.ts'

type Props = { job: ReplicationJob; status: ReplicationStatus | undefined; isOverdue: boolean }

export function JobStatus({ job, status, isOverdue }: Props) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (job.remove_job !== undefined) return <StatusLabel mark="busy">{t('replication:removing')}</StatusLabel>
  const synced = status?.last_sync
    ? t('replication:synced', { age: formatAge(Math.max(0, now - status.last_sync), locale) })
    : t('replication:never')
  if (job.disable === 1)
    return (
      <StatusLabel mark="off" wrap>
        {status ? `${t('replication:paused')} · ${synced}` : t('replication:paused')}
      </StatusLabel>
    )
  if (!status) return <UnknownValue why={t('replication:unknown')} />
  if (status.pid !== undefined) return <StatusLabel mark="busy">{t('replication:running')}</StatusLabel>
  if (status.fail_count)
    return (
      <>
        <StatusLabel mark="critical" tone="critical" wrap>
          {t('replication:failed')} · {synced}
        </StatusLabel>
        <span className="block text-xs wrap-anywhere text-ink-3">
          <UntrustedText text={status.error ?? ''} max={300} mono />
        </span>
      </>
    )
  return (
    <StatusLabel mark={isOverdue ? 'warn' : status.last_sync ? 'ok' : 'off'} wrap>
      {synced}
    </StatusLabel>
  )
}
