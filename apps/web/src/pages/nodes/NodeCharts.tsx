import type { NodeRow } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useCallback, useMemo } from 'react'
import { pve } from '../../api/index.ts'
import {
  Chart,
  ChartGrid,
  type Reading,
  type Span,
  spans,
  toSpan,
  toTable,
  useBackupEvents,
} from '../../charts/index.ts'
import { PveAnswer, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, formatPercent, formatSize, join, rateFigure } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { useAddress } from '../../routes/index.ts'
import { inSentence, Section, Segmented } from '../../ui/index.ts'
import { nodeRight } from './use-node-queries.ts'

const none: readonly Reading[] = []
const minute = 60_000

export function NodeCharts({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { search, change } = useAddress()
  const span = toSpan(search.span)
  const history = useQuery({
    ...pve(cluster, 'nodeHistory', { node: node.name }, { timeframe: span, cf: 'AVERAGE' }),
    refetchInterval: ({ state }) => (state.error !== null ? false : span === 'hour' ? minute : 10 * minute),
    placeholderData: keepPreviousData,
  })
  return (
    <Section label={t('node:charts')} action={<SpanPick span={span} onPick={(next) => change({ span: next })} />}>
      {history.isPending ? (
        <Charts readings={none} node={node} span={span} />
      ) : (
        <PveAnswer query={history} right={nodeRight(node.name)} node={inSentence(node.name)}>
          {(data) =>
            data.length === 0 ? (
              <p className="text-sm text-ink-2">{t('node:noHistory')}</p>
            ) : (
              <Charts readings={data} node={node} span={span} />
            )
          }
        </PveAnswer>
      )}
    </Section>
  )
}

export function SpanPick({ span, onPick }: { span: Span; onPick: (span: Span) => void }) {
  const t = useT()
  const options = spans.map((value) => ({ value, label: t(`node:span-${value}`) }))
  return <Segmented label={t('node:span')} value={span} options={options} onChange={onPick} />
}

/** Formats a chart's time labels: the time of day for short spans, the date for long ones. */
export function useChartTime(span: Span): (time: number) => string {
  const { locale } = useSpeech()
  return useCallback(
    (time: number) => {
      if (span === 'hour' || span === 'day') return formatClock(time)
      return span === 'week' ? `${formatDay(time, locale)} ${formatClock(time)}` : formatDay(time, locale)
    },
    [span, locale],
  )
}

const bytes = (value: number) => formatSize(value)
const rate = (value: number) => join(rateFigure(value))
const plain = (value: number) => value.toFixed(2)

/** Subtracts the ZFS cache from the used memory, because ZFS frees it when memory is needed. */
function withoutArc(reading: Reading): Reading {
  const { memused, arcsize } = reading
  return memused === undefined || !arcsize ? reading : { ...reading, memused: Math.max(0, memused - arcsize) }
}

function Charts({ readings, node, span }: { readings: readonly Reading[]; node: NodeRow; span: Span }) {
  const t = useT()
  const tables = useMemo(
    () => ({
      cpu: toTable(readings, ['cpu']),
      wait: toTable(readings, ['iowait']),
      load: toTable(readings, ['loadavg']),
      memory: toTable(readings.map(withoutArc), ['memused']),
      net: toTable(readings, ['netin', 'netout']),
    }),
    [readings],
  )
  const boot = node.startedAt === null ? [] : [{ time: node.startedAt, label: t('node:eventBoot') }]
  const events = [...useBackupEvents(node.name), ...boot]
  const common = { formatTime: useChartTime(span), notRead: t('node:notRead'), events, namesEvents: false }
  const named = (name: string) => ({ name, help: t('node:chartHelp', { name }) })
  return (
    <ChartGrid wide>
      <Chart {...common} {...named(t('node:cpu'))} table={tables.cpu} format={formatPercent} max={1} namesEvents />
      <Chart
        {...common}
        {...named(t('node:memory'))}
        table={tables.memory}
        format={bytes}
        max={node.memoryMax}
        isBinary
      />
      <Chart {...common} {...named(t('node:chartIo'))} table={tables.wait} format={formatPercent} max={1} />
      <Chart {...common} {...named(t('node:chartLoad'))} table={tables.load} format={plain} />
      <Chart
        {...common}
        {...named(t('node:chartNet'))}
        table={tables.net}
        lines={[t('node:in'), t('node:out')]}
        format={rate}
        isBinary
      />
    </ChartGrid>
  )
}
