import type { GuestRow } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { daysBetween, formatDay } from '../../../format/index.ts'
import { useLocale } from '../../../messages/index.ts'
import { paths } from '../../../routes/index.ts'
import { cx, sanitizeInlineName, Section } from '../../../ui/index.ts'
import { useRecentBackups } from './use-recent-backups.ts'

const days = 14
const daySec = 86_400

/** One cell for each of the last days: filled if that day has a backup that is not known to be damaged or gone. */
export function BackupStrip({ guest }: { guest: GuestRow }) {
  const { t, locale } = useLocale()
  const cluster = useClusterId()
  const now = useNow()
  const { storages, backups } = useRecentBackups(guest)
  if (storages.length === 0) return null
  const ages = new Set(backups?.map(({ time }) => daysBetween(time, now)))
  const cells = Array.from({ length: days }, (_, at) => days - 1 - at)
  const restore = (
    <Link {...paths.guest(cluster, guest.id, 'backups')} className="link-action tap">
      {t('guestSettings:restore')}
    </Link>
  )
  const said = t('guestSettings:backupDays', { kept: cells.filter((age) => ages.has(age)).length, days })
  return (
    <Section
      label={t('guest:backups')}
      small={t('guestSettings:onStorage', { storage: sanitizeInlineName(storages.join(t('comma'))) })}
      action={restore}
      bare
    >
      <div
        role="img"
        aria-label={backups ? said : t('guest:notRead')}
        className="flex justify-between border-t border-line pt-3"
      >
        {cells.map((age) => (
          <span
            key={age}
            title={formatDay(now - age * daySec, locale, now)}
            className={cx(
              'size-3 rounded-sm forced-color-adjust-none',
              backups === null ? 'bg-unread' : ages.has(age) ? 'bg-line-control' : 'bg-line',
            )}
          />
        ))}
      </div>
      <p className="flex justify-between pt-1.5 text-xs text-ink-3">
        <span>{formatDay(now - (days - 1) * daySec, locale, now)}</span>
        <span>{t('guestSettings:today')}</span>
      </p>
    </Section>
  )
}
