import type { ShutdownSummary } from '@steward/contracts'
import { useLocale } from '../../messages/index.ts'
import { formatEstimate, stageTextOf, totalSecOf } from './stage-texts.ts'

const rowClass =
  'grid items-center gap-x-4 gap-y-1.5 py-2 grid-cols-[minmax(0,1fr)_auto] md:grid-cols-[minmax(0,2fr)_5rem_minmax(0,3fr)]'
const expectedClass = 'rounded-xs bg-ink-2'
const worstClass = 'rounded-xs border border-ink-2'

/** The stages of the shutdown in order, each with its time as a bar. */
export function ShutdownOrder({ summary: { stops, ownNode } }: { summary: ShutdownSummary }) {
  const { t, locale } = useLocale()
  const [expectedSec, worstSec] = [totalSecOf(stops, 'expectedSec'), totalSecOf(stops, 'worstSec')]
  const spareSec = Math.max(0, worstSec - expectedSec)
  const share = (seconds: number) => `${(100 * seconds) / (expectedSec + spareSec)}%`
  return (
    <section aria-label={t('power:order')} className="text-sm">
      <div className={`${rowClass} text-xs text-ink-3`}>
        <h2 className="text-sm font-medium text-ink">{t('power:order')}</h2>
        <span>{t('power:takes')}</span>
        <span className="text-end max-md:hidden">{formatEstimate(expectedSec + spareSec, locale)}</span>
      </div>
      <ol className="border-b border-line">
        {stops.map((stage, at) => {
          const { name, note } = stageTextOf(stage, ownNode, t)
          return (
            <li key={stage.steps[0]} className={`${rowClass} border-t border-line`}>
              <span className="wrap-anywhere">
                <b className="font-medium">{name}</b> <span className="text-ink-3">{note}</span>
              </span>
              <span className="tabular-nums">{formatEstimate(stage.expectedSec, locale)}</span>
              <span className="flex h-2.5 max-md:col-span-2" aria-hidden="true">
                <span style={{ width: share(totalSecOf(stops.slice(0, at), 'expectedSec')) }} />
                <span className={`min-w-1 ${expectedClass}`} style={{ width: share(stage.expectedSec) }} />
                {at === stops.length - 1 && spareSec > 0 && (
                  <span className={worstClass} style={{ width: share(spareSec) }} />
                )}
              </span>
            </li>
          )
        })}
      </ol>
      <p className="flex flex-wrap items-center gap-x-4 gap-y-1 pt-2.5 text-xs text-ink-3">
        <span className="me-auto">{t('power:source')}</span>
        <span className="flex items-center gap-1.5">
          <span className={`h-2.5 w-4 ${expectedClass}`} />
          {t('power:expected')}
        </span>
        {spareSec > 0 && (
          <span className="flex items-center gap-1.5">
            <span className={`h-2.5 w-4 ${worstClass}`} />
            {t('power:worst', { time: formatEstimate(worstSec, locale) })}
          </span>
        )}
      </p>
    </section>
  )
}
