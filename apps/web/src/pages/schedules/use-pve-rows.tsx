import type { BackupJobRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { resourceQuery, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { sanitizeInlineName, StatusLabel, WithRunStrings } from '../../ui/index.ts'
import { jobNameOf, scheduleText, useBackupHistory } from '../backups/index.ts'
import { RowState } from '../resources/index.ts'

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
  const jobs = useQuery({ ...resourceQuery(cluster, 'replication'), refetchInterval: 30_000 })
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
  const replications = (jobs.data?.rows ?? []).map(({ id, name, settings, nextAt, state }): Row => ({
    ...common,
    key: `replication ${id}`,
    name: (
      <Link {...paths.backups(cluster, 'replication')}>
        {t('schedules:replicationJob', { name: sanitizeInlineName(name, 130) })}
      </Link>
    ),
    when: sanitizeInlineName(settings['schedule'] ?? '*/15', 60),
    nextAt,
    isPaused: settings['disable'] === '1',
    results: <WithRunStrings>{state && <RowState state={state} />}</WithRunStrings>,
  }))
  return [...backups, ...replications]
}
