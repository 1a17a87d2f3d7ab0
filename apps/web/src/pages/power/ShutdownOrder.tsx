import type { ShutdownSummary, UpsStatus } from '@steward/contracts'
import { useLocale } from '../../messages/index.ts'
import { formatEstimate, stageTextOf, totalSecOf } from './stage-texts.ts'

const rowClass =
  'grid items-center gap-x-4 gap-y-1.5 py-2 grid-cols-[minmax(0,1fr)_auto] md:grid-cols-[minmax(0,2fr)_5rem_minmax(0,3fr)]'
const barClass = 'relative flex h-2.5 max-md:col-span-2'
const expectedClass = 'rounded-sm bg-ink-2'
const worstClass = 'rounded-sm border border-ink-2'

const lowClass = 'bg-line-2'

type Props = {
  summary: ShutdownSummary
  /** Adds the wait on battery, and the time until it is low. */ ups?: UpsStatus | null
}

/** The stages of the shutdown in order, each with its time as a bar. */
export function ShutdownOrder({ summary: { stops, ownNode }, ups }: Props) {
  const { t, locale } = useLocale()
  const [expectedSec, worstSec] = [totalSecOf(stops, 'expectedSec'), totalSecOf(stops, 'worstSec')]
  const spareSec = Math.max(0, worstSec - expectedSec)
  const lowSec = ups?.reading?.untilLowSec ?? null
  // The shutdown begins sooner if the battery would not last.
  const waitSec = Math.max(0, Math.min(ups?.automatic?.waitSec ?? 0, (lowSec ?? Infinity) - worstSec))
  const totalSec = Math.max(waitSec + expectedSec + spareSec, (lowSec ?? 0) * 1.1)
  const share = (seconds: number) => `${(100 * seconds) / totalSec}%`
  const low = lowSec !== null && (
    <span className={`absolute -inset-y-1 end-0 opacity-60 ${lowClass}`} style={{ width: share(totalSec - lowSec) }} />
  )
  return (
    <section aria-label={t('power:order')} className="text-sm">
      <div className={`${rowClass} text-xs text-ink-3`}>
        <h2 className="text-sm font-medium text-ink">{t('power:order')}</h2>
        <span>{t('power:takes')}</span>
        <span className="text-end max-md:hidden">{formatEstimate(totalSec, locale)}</span>
      </div>
      <ol className="border-b border-line">
        {waitSec > 0 && (
          <li className={`${rowClass} border-t border-line`}>
            <span>
              <b className="font-medium">{t('ups:orderWait')}</b>{' '}
              <span className="text-ink-3">{t('ups:orderWaitWhy')}</span>
            </span>
            <span className="tabular-nums">{formatEstimate(waitSec, locale)}</span>
            <span className={barClass} aria-hidden="true">
              <span className="rounded-sm bg-ink-3" style={{ width: share(waitSec) }} />
              {low}
            </span>
          </li>
        )}
        {stops.map((stage, at) => {
          const { name, note } = stageTextOf(stage, ownNode, t)
          return (
            <li key={stage.steps[0]} className={`${rowClass} border-t border-line`}>
              <span className="wrap-anywhere">
                <b className="font-medium">{name}</b> <span className="text-ink-3">{note}</span>
              </span>
              <span className="tabular-nums">{formatEstimate(stage.expectedSec, locale)}</span>
              <span className={barClass} aria-hidden="true">
                <span style={{ width: share(waitSec + totalSecOf(stops.slice(0, at), 'expectedSec')) }} />
                <span className={`min-w-1 ${expectedClass}`} style={{ width: share(stage.expectedSec) }} />
                {at === stops.length - 1 && spareSec > 0 && (
                  <span className={worstClass} style={{ width: share(spareSec) }} />
                )}
                {low}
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
        {lowSec !== null && (
          <span className="flex items-center gap-1.5">
            <span className={`h-2.5 w-4 ${lowClass}`} />
            {t('ups:orderLow', { time: formatEstimate(lowSec, locale) })}
          </span>
        )}
      </p>
    </section>
  )
}
