import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../../api/index.ts'
import { worstFindingTone, useClusterId, useFindingsBySubject } from '../../../cluster/index.ts'
import { formatClock, formatDay, daysBetween } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { StatusLabel } from '../../../ui/index.ts'

/** The date of the newest good backup, and whether a later one has failed. */
export function LastBackupValue({ guest }: { guest: GuestRow }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const tooOld = worstFindingTone(useFindingsBySubject().guest(guest), 'guest-backup-old')
  const { at = null, failed = false } = guest.lastBackup ?? {}
  const day = at === null ? '' : daysBetween(at, now) === 0 ? t('guestSettings:today') : formatDay(at, locale, now)
  const good = at === null ? t('guestSettings:none') : `${day} ${formatClock(at)}`
  const tone = failed ? 'warn' : tooOld
  const text = failed ? t('guestSettings:failedSince', { good }) : good
  return (
    <Link {...paths.guest(cluster, guest.id, 'backups')} className="tap hover:underline">
      {guest.lastBackup === null ? (
        <span className="text-ink-3">{t('guestSettings:notKnown')}</span>
      ) : tone ? (
        <StatusLabel mark={tone} tone={tone}>
          {text}
        </StatusLabel>
      ) : (
        text
      )}
    </Link>
  )
}
