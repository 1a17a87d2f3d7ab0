import type { GuestBackup, GuestRow } from '@steward/contracts'
import { useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, formatSize } from '../../format/index.ts'
import { type T, useLocale } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, sanitizeInlineName, UntrustedText } from '../../ui/index.ts'
import type { BackupEvent } from './backup-rows.ts'
import { BackupActions } from './BackupActions.tsx'
import { failureText } from './headline.ts'
import { backupFaultText } from './BackupFaultLabel.tsx'

/** `guest` is null if it has been removed. */
type Props = { name: string; guest: GuestRow | null; events: readonly BackupEvent[] }

/** The backups of an open row, each with its actions. */
export function OpenBackups({ name, guest, events }: Props) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  return (
    <ul
      aria-label={t('backups:backupsOf', { name })}
      className="divide-y divide-line rounded-lg border border-line-2 bg-sheet px-4 text-sm empty:hidden max-sm:px-3"
    >
      {events.map((event) => (
        <li
          key={'backup' in event ? `${event.backup.node} ${event.backup.volid}` : `${event.at} ${event.attempt.upid}`}
          className="relative flex min-h-12 flex-wrap items-center gap-x-4 gap-y-2 py-2"
        >
          <p className="min-w-0 flex-[1_1_16rem] wrap-anywhere max-sm:pe-8 max-sm:pb-2">
            <b className="me-1.5 font-medium">
              {t('backups:backupAt', { name, day: formatDay(event.at, locale), time: formatClock(event.at) })}
            </b>{' '}
            <span className="text-ink-3">
              {'backup' in event
                ? describe(t, event.backup)
                : event.state === 'failed'
                  ? failureText(t, event)
                  : t(`backups:night-${event.state}`)}
            </span>
            {'backup' in event && event.backup.notes.trim() !== '' && event.backup.notes.trim() !== name && (
              <span className="block text-xs text-ink-2">
                <UntrustedText text={event.backup.notes} max={200} />
              </span>
            )}
          </p>
          {'backup' in event ? (
            <BackupActions backup={event.backup} guest={guest} />
          ) : (
            event.attempt.upid !== null && (
              <ButtonLink size="small" {...paths.task(cluster, event.attempt.upid)}>
                {t('backups:showLog')}
              </ButtonLink>
            )
          )}
        </li>
      ))}
    </ul>
  )
}

function describe(t: T, backup: GuestBackup): string {
  const { bytes, storage, verified, isProtected, isEncrypted } = backup
  return [
    t('backups:sizeOn', { size: bytes === null ? '?' : formatSize(bytes), storage: sanitizeInlineName(storage, 63) }),
    backupFaultText(t, backup) ?? (verified === 'ok' && t('guest:backupVerified')),
    isProtected && t('guest:backupProtected'),
    isEncrypted && t('guest:backupEncrypted'),
  ]
    .filter(Boolean)
    .join(t('comma'))
}
