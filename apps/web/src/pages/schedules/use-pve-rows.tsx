import type { BackupJobRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../ui/index.ts'
import { jobNameOf, scheduleText, useBackupHistory } from '../backups/index.ts'
import { JobStatus, useReplicationJobs } from '../replication/index.ts'

/** A row of the Schedules page. */
export type Row = {
  key: string
  name: ReactNode
  note: ReactNode
  when: string
  nextAt: number | null
  isPaused: boolean
  results: ReactNode
  actions: ReactNode
}

/** PVE's own backup and replication jobs. They are edited on the Backups page. */
export function usePveRows(): Row[] {
  const t = useT()
  const cluster = useClusterId()
  const { history } = useBackupHistory()
  const { jobs, guestOf, statusOf } = useReplicationJobs()
  const common = { note: t('schedules:byPve'), actions: null }

  function backupResults({ id, guests: vmids, delivered: done }: BackupJobRow): ReactNode {
    const count = history?.guests.filter(({ failures }) => failures.some(({ job }) => job === id)).length ?? 0
    if (count > 0)
      return (
        <StatusLabel mark="warn" tone="warn">
          {t('schedules:backupsFailed', { count })}
        </StatusLabel>
      )
    return (
      <StatusLabel mark={done > 0 && done === vmids.length ? 'ok' : 'unknown'}>
        {done < vmids.length
          ? t('schedules:backupsOpen', { done, open: vmids.length - done })
          : t('schedules:backupsDone', { done, total: vmids.length })}
      </StatusLabel>
    )
  }

  const backups = (history?.jobs ?? []).map((job): Row => ({
    ...common,
    key: `backup ${job.id}`,
    name: <Link {...paths.backups(cluster)}>{t('schedules:backupJob', { name: jobNameOf(job) })}</Link>,
    when: scheduleText(t, job),
    nextAt: job.nextRun,
    isPaused: !job.isEnabled,
    results: backupResults(job),
  }))
  const replications = (jobs.data?.data ?? []).map((job): Row => {
    const status = statusOf(job)
    const names = {
      name: sanitizeInlineName(guestOf(job)?.name ?? String(job.guest), 63),
      target: sanitizeInlineName(job.target, 63),
    }
    return {
      ...common,
      key: `replication ${job.id}`,
      name: <Link {...paths.backups(cluster, 'replication')}>{t('schedules:replicationJob', names)}</Link>,
      when: sanitizeInlineName(job.schedule ?? '*/15', 60),
      nextAt: status?.next_sync ?? null,
      isPaused: Boolean(job.disable),
      results: <JobStatus job={job} status={status} isOverdue={false} />,
    }
  })
  return [...backups, ...replications]
}
