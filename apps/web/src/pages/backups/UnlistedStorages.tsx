import type { BackupHistory } from '@steward/contracts'
import { formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'
import { sanitizeInlineName, StatusLabel } from '../../ui/index.ts'

/** `isFresh`: PVE has been asked, so a storage that has not been listed will stay so. */
type Props = { unlisted: BackupHistory['unlisted']; isFresh: boolean }

/** Says whose backups are missing from the page, or may be outdated. */
export function UnlistedStorages({ unlisted, isFresh }: Props) {
  const { t, locale } = useLocale()
  const shown = unlisted.filter(({ reason }) => isFresh || reason !== 'not-read-yet')
  return [...Map.groupBy(shown, ({ reason }) => reason)].map(([reason, storages]) => {
    const names = new Set(
      storages.map(({ storage, node }) => (node && reason === 'unavailable' ? `${node}/${storage}` : storage)),
    )
    const oldest = Math.min(...storages.map(({ listedAt }) => listedAt ?? Infinity))
    return (
      <p key={reason} className="pb-2.5 text-sm">
        <StatusLabel mark="unknown" tone="unknown" wrap>
          {t(`backups:unlisted-${reason}`, { storages: sanitizeInlineName([...names].join(t('comma')), 200) })}
          {oldest < Infinity && ` ${t('backups:listedAt', { time: formatDateTime(oldest, locale) })}`}
        </StatusLabel>
      </p>
    )
  })
}
