import { useNow, useStreamState } from '../api/index.ts'
import { staleAfterSeconds, useLastRead } from '../cluster/index.ts'
import { formatAge, formatClock } from '../format/index.ts'
import { useLocale } from '../messages/index.ts'
import { cx } from '../ui/index.ts'

/** How old the data is, and whether changes still arrive. */
export function DataAge() {
  const { t, locale } = useLocale()
  const now = useNow()
  const stream = useStreamState()
  const readAt = useLastRead()
  const age = readAt === null ? null : now - readAt
  const statusText = () => {
    if (stream.state === 'lost') return t('shell:lost', { age: formatAge(now - stream.since, locale) })
    if (stream.state === 'paused') return t('shell:paused')
    if (age === null) return stream.state === 'connecting' ? t('shell:connecting') : t('shell:readNever')
    return age < 1 ? t('shell:readJustNow') : t('shell:readAgo', { age: formatAge(age, locale) })
  }
  const isOld = stream.state === 'lost' || (age !== null && age > staleAfterSeconds)
  return (
    <span
      className="ms-auto inline-flex min-w-19 items-center gap-1.75 text-xs text-ink-3 tabular-nums"
      title={readAt === null ? undefined : `${t('shell:updated')} ${formatClock(readAt, true)}`}
    >
      <i
        className={cx('size-1.5 flex-none rounded-full', isOld ? 'border border-dashed border-unknown' : 'bg-accent')}
      />
      {statusText()}
    </span>
  )
}
