import type { HistorySeries } from '@steward/contracts'
import { useCallback, useMemo } from 'react'
import { Chart, ChartGrid } from '../charts/index.ts'
import { formatClock, formatDay, formatSize } from '../format/index.ts'
import { type T, useLocale } from '../messages/index.ts'
import { cleanText } from '../ui/index.ts'

type Props = { series: readonly HistorySeries[]; days: number }

/** Charts of disk usage and temperature over time. */
export function HistoryCharts({ series, days }: Props) {
  const { locale } = useLocale()
  const formatTime = useCallback(
    (time: number) => (days <= 7 ? `${formatDay(time, locale)} ${formatClock(time)}` : formatDay(time, locale)),
    [days, locale],
  )
  if (series.length === 0) return null
  return (
    <ChartGrid>
      {series.map((metric) => (
        <OneChart key={`${metric.unit} ${metric.name}`} series={metric} formatTime={formatTime} />
      ))}
    </ChartGrid>
  )
}

const celsius = (value: number) => `${Math.round(value)}\u00a0°C`
const bytes = (value: number) => formatSize(value)
/** The fixed top of the temperature scale, so that charts are comparable. */
const hot = 100

function OneChart({ series, formatTime }: { series: HistorySeries; formatTime: (time: number) => string }) {
  const { t } = useLocale()
  const { unit, from, step, values, max, full } = series
  const table = useMemo(
    () => ({ times: values.map((_, index) => from + index * step), values: [values] }),
    [from, step, values],
  )
  const own = cleanText(series.name, 60).plain
  const name = unit === 'celsius' ? own : t('history:usedOf', { name: own })
  const forecast = full && full.days <= 365 && <p className="mt-1 text-sm text-ink-2">{sayFull(full, t)}</p>
  // PVE's own chart of a storage is above.
  if (own === '') return forecast
  return (
    <div className="min-w-0">
      <Chart
        name={name}
        help={t('history:chartHelp', { name })}
        table={table}
        format={unit === 'celsius' ? celsius : bytes}
        formatTime={formatTime}
        notRead={t('history:notRead')}
        max={unit === 'celsius' ? hot : max}
        isBinary={unit !== 'celsius'}
      />
      {forecast}
    </div>
  )
}

function sayFull({ days, from, to }: NonNullable<HistorySeries['full']>, t: T): string {
  const values = { days: Math.max(1, Math.round(days)), from: Math.max(1, Math.floor(from)) }
  return to === null ? t('history:fullOpen', values) : t('history:full', { ...values, to: Math.ceil(to) })
}
