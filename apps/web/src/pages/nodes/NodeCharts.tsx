import type { NodeRow } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useCallback, useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import {
  Chart,
  ChartGrid,
  type ChartPoint,
  type ChartSpan,
  chartSpans,
  parseChartSpan,
  toChartTable,
  useBackupEvents,
} from '../../charts/index.ts'
import { NodeQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, formatPercent, formatSize, formatQuantity, rateQuantity } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { sanitizeInlineName, Section, Segmented } from '../../ui/index.ts'
import { nodeAuditPermission } from './use-node-queries.ts'

const none: readonly ChartPoint[] = []
const minute = 60_000

export function NodeCharts({ node }: { node: NodeRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  const span = parseChartSpan(search.span)
  const history = useQuery({
    ...pveQuery(cluster, 'nodeHistory', { node: node.name }, { timeframe: span, cf: 'AVERAGE' }),
    refetchInterval: ({ state }) => (state.error !== null ? false : span === 'hour' ? minute : 10 * minute),
    placeholderData: keepPreviousData,
  })
  return (
    <Section
      label={t('node:charts')}
      action={<ChartSpanPicker span={span} onPick={(next) => change({ span: next })} />}
    >
      {history.isPending ? (
        <Charts readings={none} node={node} span={span} />
      ) : (
        <NodeQueryBoundary query={history} right={nodeAuditPermission(node.name)} node={sanitizeInlineName(node.name)}>
          {(data) =>
            data.length === 0 ? (
              <p className="text-sm text-ink-2">{t('node:noHistory')}</p>
            ) : (
              <Charts readings={data} node={node} span={span} />
            )
          }
        </NodeQueryBoundary>
      )}
    </Section>
  )
}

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

const bytes = (value: number) => formatSize(value)
const rate = (value: number) => formatQuantity(rateQuantity(value))
const plain = (value: number) => value.toFixed(2)

/** Subtracts the ZFS cache from the used memory, because ZFS frees it when memory is needed. */
function withoutArc(reading: ChartPoint): ChartPoint {
  const { memused, arcsize } = reading
  return memused === undefined || !arcsize ? reading : { ...reading, memused: Math.max(0, memused - arcsize) }
}

function Charts({ readings, node, span }: { readings: readonly ChartPoint[]; node: NodeRow; span: ChartSpan }) {
  const t = useT()
  const tables = useMemo(
    () => ({
      cpu: toChartTable(readings, ['cpu']),
      wait: toChartTable(readings, ['iowait']),
      load: toChartTable(readings, ['loadavg']),
      memory: toChartTable(readings.map(withoutArc), ['memused']),
      net: toChartTable(readings, ['netin', 'netout']),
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
