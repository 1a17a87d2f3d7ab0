import { useCallback } from 'react'
import { type ChartSpan, chartSpans } from '../../../charts/index.ts'
import { formatClock, formatDay } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { Segmented } from '../../../ui/index.ts'

export function ChartSpanPicker({ span, onPick }: { span: ChartSpan; onPick: (span: ChartSpan) => void }) {
  const t = useT()
  const options = chartSpans.map((value) => ({ value, label: t(`node:span-${value}`) }))
  return <Segmented label={t('node:span')} value={span} options={options} onChange={onPick} />
}

/** Formats a chart's time labels: the time of day for short spans, the date for long ones. */
export function useChartTime(span: ChartSpan): (time: number) => string {
  const { locale } = useLocale()
  return useCallback(
    (time: number) => {
      if (span === 'hour' || span === 'day') return formatClock(time)
      return span === 'week' ? `${formatDay(time, locale)} ${formatClock(time)}` : formatDay(time, locale)
    },
    [span, locale],
  )
}
