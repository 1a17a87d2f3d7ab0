import type { FindingRow } from '@steward/contracts'
import { useNow } from '../../api/index.ts'
import { shownState } from '../../cluster/index.ts'
import { formatAge, formatMoment } from '../../format/index.ts'
import { useSpeech } from '../../messages/index.ts'

/** How long a problem has lasted, and its state unless it is simply open. */
export function ProblemAge({ row }: { row: FindingRow }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const state = shownState(row, now)
  if (row.resolvedAt !== null)
    return <time>{t('findings:resolvedAt', { time: formatMoment(row.resolvedAt, locale, now) })}</time>
  const age = formatAge(now - row.since, locale)
  return (
    <>
      <time title={t('findings:noticed', { age })}>{age}</time>
      {state !== 'open' && <span> {t(`findings:state-${state}`)}</span>}
    </>
  )
}
