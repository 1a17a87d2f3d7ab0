import type { BackupHistory, BackupJobRow } from '@steward/contracts'
import { backupsToPrune, guestsOfBackupJob, parseBackupName, type RetentionRules } from '@steward/pve-format'
import { useGuests } from '../../../cluster/index.ts'
import { formatDay } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { Disclosure } from '../../../ui/index.ts'
import { guestNameOf } from '../headline.ts'
import type { JobValues } from './job-values.ts'

/** `at`: the job's next run. */
type Props = { job: BackupJobRow; values: JobValues; history: BackupHistory; rules: RetentionRules; at: number }

const guestsShown = 30

/** The existing backups of each guest, and whether the job's next run would keep them. */
export function RetentionPreview({ job, values, history, rules, at }: Props) {
  const { t, locale } = useLocale()
  const { storage, selection, included, excluded, pool } = values
  const chosen =
    selection === 'pool'
      ? { pool }
      : selection === 'all'
        ? { all: 1, exclude: excluded.join() }
        : { vmid: included.join() }
  const historyOf = new Map(history.guests.map((guest) => [guest.vmid, guest]))
  const rows = guestsOfBackupJob({ ...chosen, node: job.node ?? undefined }, useGuests().rows)
    .flatMap((guest) => {
      const { backups: all = [], timeZone } = historyOf.get(guest.vmid) ?? {}
      // PVE also prunes the backups of a former guest of the same type.
      const former = (history.removed.find(({ vmid }) => vmid === guest.vmid)?.backups ?? []).filter(
        ({ volid }) => parseBackupName(volid)?.kind === guest.kind,
      )
      const backups = [...all, ...former].filter((backup) => backup.storage === storage)
      const files = backups.map(({ volid, takenAt, isProtected }) => ({ volid, takenAt, protected: isProtected }))
      return backups.length > 0
        ? [{ guest, backups, deleted: new Set(backupsToPrune(rules, files, at, timeZone)) }]
        : []
    })
    .toSorted((a, b) => b.deleted.size - a.deleted.size)
  if (rows.length === 0) return null
  return (
    <Disclosure summary={t('backups:preview')}>
      <dl className="grid grid-cols-[fit-content(40%)_minmax(0,1fr)] gap-x-3 gap-y-1 text-xs">
        {rows.slice(0, guestsShown).map(({ guest, backups, deleted }) => {
          const days = (isDeleted: boolean, isFormer = false) =>
            backups
              .filter(
                ({ volid, isOfFormerGuest = false }) =>
                  deleted.has(volid) === isDeleted && isOfFormerGuest === isFormer,
              )
              .map(({ takenAt }) => formatDay(takenAt, locale))
              .join(t('comma'))
          return (
            <div key={guest.id} className="contents">
              <dt className="font-medium wrap-anywhere">{guestNameOf({ guest })}</dt>
              <dd className="text-ink-2">
                {days(false) !== '' && <p>{t('backups:previewKeeps', { days: days(false) })}</p>}
                {days(true) !== '' && (
                  <p className="font-medium text-ink">{t('backups:previewDeletes', { days: days(true) })}</p>
                )}
                {days(true, true) !== '' && (
                  <p className="font-medium text-ink">
                    {t('backups:previewDeletesFormer', { days: days(true, true) })}
                  </p>
                )}
              </dd>
            </div>
          )
        })}
      </dl>
      {rows.length > guestsShown && (
        <p className="pt-1 text-xs text-ink-3">{t('backups:previewMore', { count: rows.length - guestsShown })}</p>
      )}
    </Disclosure>
  )
}
