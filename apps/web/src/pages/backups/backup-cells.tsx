import type { BackupJobRow, GuestBackup } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useTimeDerivedValue } from '../../api/index.ts'
import { useClusterId, useFindingsBySubject } from '../../cluster/index.ts'
import { daysBetween, formatClock, formatDay } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useOfferedRunbooks } from '../../runs/index.ts'
import { Icon, StatusLabel } from '../../ui/index.ts'
import type { BackupRow } from './backup-rows.ts'
import { guestNameOf } from './headline.ts'
import { AddToJob } from './jobs/AddToJob.tsx'
import { type Night, nightOf } from './nights.ts'

export function LastGood({ row: { guest, goodAt, failure } }: { row: BackupRow }) {
  const { t, locale } = useLocale()
  const days = useTimeDerivedValue((now) => daysBetween(goodAt ?? 0, now))
  const isOld = useFindingsBySubject()
    .guest(guest)
    .some(({ rule }) => rule === 'guest-backup-old')
  if (goodAt === null && guest.lastBackup === null)
    return (
      <StatusLabel mark="unknown" tone="unknown">
        {t('backups:unknown')}
      </StatusLabel>
    )
  const time = formatClock(goodAt ?? 0)
  const text =
    goodAt === null
      ? t('backups:none')
      : days === 0 || days === 1
        ? t(days === 0 ? 'backups:today' : 'backups:yesterday', { time })
        : formatDay(goodAt, locale)
  if (failure)
    return (
      <StatusLabel mark="warn" tone="warn">
        {text}
      </StatusLabel>
    )
  return isOld || goodAt === null ? (
    <StatusLabel mark="notice">{text}</StatusLabel>
  ) : (
    <span className="whitespace-nowrap">{text}</span>
  )
}

/** Only a Backup Server verifies backups; its volumes are named `backup/vm/…` or `backup/ct/…`. */
export const canBeVerified = ({ volid }: GuestBackup): boolean => /:backup\/(?:vm|ct)\//.test(volid)

export function Verified({ backup }: { backup: GuestBackup }) {
  const t = useT()
  if (backup.verified === 'ok')
    return (
      <span className="inline-flex items-center gap-1.75">
        <Icon name="check" size={12} />
        {t('backups:verifiedYes')}
      </span>
    )
  return (
    <span className="whitespace-nowrap text-ink-3">
      {t(canBeVerified(backup) ? 'backups:verifiedNotYet' : 'backups:needsServer')}
    </span>
  )
}

type ActionProps = {
  row: BackupRow
  jobs: readonly BackupJobRow[]
  openDay: number | null
  onToggle: (night: Night) => void
}

/** The one action that the row's state calls for. */
export function RowActions({ row, jobs, openDay, onToggle }: ActionProps) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const { failure, newest, job, guest } = row
  const upid = failure?.upid ?? null
  if (upid !== null)
    return (
      <Link {...paths.task(cluster, upid)} className="link-action tap">
        {t('backups:showLog')}
      </Link>
    )
  if (job === null && jobs.length > 0 && offered.has('backup-job-add-guest'))
    return <AddToJob guest={guest} jobs={jobs} />
  if (newest === null || !offered.has('guest-restore')) return null
  const night = nightOf(newest.takenAt)
  return (
    <button
      type="button"
      className="link-action tap cursor-pointer"
      aria-label={t('backups:restoreOf', { name: guestNameOf(row) })}
      aria-expanded={night.day === openDay}
      onClick={() => onToggle(night)}
    >
      {t('actions:restore')}
    </button>
  )
}
