import type { BackupJobRow, BackupAttempt } from '@steward/contracts'
import { capitalize } from '@steward/messages'
import { backupVerdict } from '@steward/verdicts'
import { formatAge, formatDateTime } from '../../format/index.ts'
import { localeOf, type T } from '../../messages/index.ts'
import { joinSentences } from '../../runs/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import type { BackupEvent, BackupRow } from './backup-rows.ts'

/** One day, plus two hours for a job that is still running. */
const lastNightSec = 26 * 3600

type Facts = {
  jobs: readonly BackupJobRow[] | null
  rows: readonly BackupRow[]
  /** The VMIDs that have the problem of an old backup. */
  tooOld: ReadonlySet<string>
  now: number
}

export const guestNameOf = ({ guest }: Pick<BackupRow, 'guest'>): string =>
  sanitizeInlineName(guest.name ?? guest.id, 63)

function reasonText(t: T, { line, reason }: Pick<BackupAttempt, 'line' | 'reason'>): string {
  const words = sanitizeInlineName(line ?? t('backups:noLine'), 400)
  return reason ? [capitalize(reason[localeOf(t)]), ...(line === null ? [] : [words])].join(' · ') : words
}

export const failureText = (t: T, event: BackupEvent): string =>
  'backup' in event
    ? t(backupVerdict(event.backup).reason === 'restore-test' ? 'backups:failedTest' : 'backups:damaged')
    : reasonText(t, event.attempt)

export function rowFailureText(t: T, { failure, events }: BackupRow): string {
  if (failure?.cause === 'missing') return t('backups:didNotRun', { time: formatDateTime(failure.at, localeOf(t)) })
  if (failure?.cause !== 'damaged') return reasonText(t, failure ?? { line: null })
  const damaged = events.find(({ state }) => state === 'damaged')
  return damaged ? failureText(t, damaged) : t('backups:newestDamaged')
}

const guestsIn = (rows: readonly BackupRow[]) => new Set(rows.map(({ guest }) => guest.id)).size

/** The worst result of all guests, and a line that explains it. */
export function backupHeadline(t: T, facts: Facts): { title: string; lead: string } {
  const { jobs, rows } = facts
  const inNoJob = jobs?.length ? guestsIn(rows.filter(({ job, guest }) => job === null && !guest.template)) : 0
  const [title, ...lead] = resultOf(t, facts)
  return {
    title,
    lead: joinSentences([...lead, ...(inNoJob > 0 ? [t('backups:inNoJob', { count: inNoJob })] : [])]),
  }
}

function resultOf(t: T, { jobs, rows, tooOld, now }: Facts): [string, ...string[]] {
  const failed = rows.filter(({ failure }) => failure !== null)
  const scheduled = rows.filter(({ job, guest }) => (jobs === null ? !guest.template : job?.isEnabled))
  const isRecent = ({ goodAt }: BackupRow) => (goodAt ?? 0) > now - lastNightSec
  const recent = scheduled.filter((row) => row.failure === null && isRecent(row)).length
  const others = recent > 0 ? [t('backups:othersSucceeded', { count: recent })] : []
  const [first] = failed
  if (first?.failure) {
    const count = guestsIn(failed)
    if (failed.every(({ failure }) => failure?.cause === 'missing'))
      return [t('backups:missed', { count }), rowFailureText(t, first), ...others]
    if (count > 1) return [t('backups:manyFailed', { count }), ...others]
    const { job, at } = first.failure
    const key = job !== null && at > now - lastNightSec ? 'backups:failedLastNight' : 'backups:oneFailed'
    return [t(key, { name: guestNameOf(first) }), sanitizeInlineName(rowFailureText(t, first), 90), ...others]
  }
  if (jobs?.length === 0) return [t('backups:noJobs'), t('backups:noJobsWhy')]
  if (jobs?.every(({ isEnabled }) => !isEnabled)) return [t('backups:allPaused'), t('backups:noJobsWhy')]
  if (scheduled.length === 0) return [t('backups:noGuests')]
  const count = scheduled.length
  if (recent === count) return [t('backups:allSucceeded', { count }), ...ageOf(t, 'newest', scheduled, now)]
  const without = scheduled.filter(({ goodAt }) => goodAt === null)
  const unknown = guestsIn(without.filter(({ guest }) => guest.lastBackup === null))
  const old = guestsIn(scheduled.filter(({ guest }) => tooOld.has(guest.id)))
  if (unknown > 0) return [t('overview:backupsUnknown', { count: unknown }), ...others]
  if (without.length > 0) return [t('backups:without', { count: guestsIn(without) }), ...others]
  if (old > 0) return [t('backups:tooOld', { count: old }), ...others]
  return [
    t(recent > 0 ? 'backups:someLastNight' : 'backups:noneLastNight', { count: recent }),
    ...ageOf(t, 'oldest', scheduled, now),
  ]
}

function ageOf(t: T, which: 'newest' | 'oldest', rows: readonly BackupRow[], now: number): string[] {
  const time = (which === 'newest' ? Math.max : Math.min)(...rows.map(({ goodAt }) => goodAt ?? 0))
  return [t(`backups:${which}`, { age: formatAge(now - time, localeOf(t)) })]
}
