import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { findingDisplayState } from '../../cluster/index.ts'
import { formatAge, formatDateTime } from '../../format/index.ts'
import { useLocale } from '../../messages/index.ts'

/** How long a problem has lasted, and its state unless it is simply open. */
export function ProblemAge({ row }: { row: FindingRow }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const state = findingDisplayState(row, now)
  if (row.resolvedAt !== null)
    return <time>{t('findings:resolvedAt', { time: formatDateTime(row.resolvedAt, locale, now) })}</time>
  const age = formatAge(now - row.since, locale)
  return (
    <>
      <time title={t('findings:noticed', { age })}>{age}</time>
      {state !== 'open' && <span> {t(`findings:state-${state}`)}</span>}
    </>
  )
}
