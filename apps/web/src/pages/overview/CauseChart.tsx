import { type FindingRow, type ObjectVersion, ruleTraitsOf } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { pveQuery, useSession } from '../../api/index.ts'
import { Chart, type ChartPoint, endWithValue, toChartTable } from '../../charts/index.ts'
import { isOnUnreachableNode, subjectNameOf, type ClusterData, useClusterId } from '../../cluster/index.ts'
import { formatClock, formatDay, formatPercent } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { changeTimeOf } from '../../versions/index.ts'
import { chartMetricOf } from './chart-metrics.ts'

type Props = { row: FindingRow; clusterData: ClusterData; changes: readonly ObjectVersion[] }

function useReadings({ row: { subject, params, rule }, clusterData }: Props) {
  const cluster = useClusterId()
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const [id = ''] = subject.id.split('/')
  const guest = subject.kind === 'guest' ? clusterData.guests.find((candidate) => candidate.id === id) : undefined
  const node = guest?.node ?? String(params['node'] ?? id)
  const mayAsk =
    isSignedIn &&
    chartMetricOf(rule) !== undefined &&
    clusterData.nodes.some((candidate) => candidate.name === node && !isOnUnreachableNode(candidate))
  const day = { timeframe: 'day', cf: 'AVERAGE' }
  const when = (kind: string) => ({ enabled: mayAsk && subject.kind === kind, staleTime: 600_000 })
  const storage = String(params['storage'])
  const queries = [
    useQuery({
      ...pveQuery(cluster, 'storageHistory', { node, storage }, { ...day, timeframe: 'month' }),
      ...when('storage'),
    }),
    useQuery({ ...pveQuery(cluster, 'nodeHistory', { node }, day), ...when('node') }),
    useQuery({
      ...pveQuery(cluster, 'guestHistory', { node, kind: guest?.kind ?? 'lxc', vmid: id }, day),
      ...when('guest'),
    }),
  ]
  const query = queries[['storage', 'node', 'guest'].indexOf(subject.kind)]
  const readings: readonly ChartPoint[] | undefined = query?.data?.data
  return { readings, isAvailable: mayAsk && query?.isError === false }
}

/**
 * A chart of the metric that the problem's rule evaluates, with the preceding changes. Renders nothing for problems
 * without a metric.
 */
export function CauseChart(props: Props) {
  const { row, changes } = props
  const t = useT()
  const { locale } = useLocale()
  const measure = chartMetricOf(row.rule)
  const { readings, isAvailable } = useReadings(props)
  const { percent } = row.params
  const current = ruleTraitsOf(row.rule).metric === 'storage' && percent !== undefined ? Number(percent) / 100 : null
  const table = useMemo(() => {
    const { times, values } = toChartTable(readings ?? [], [measure?.key ?? '', ...(measure?.of ? [measure.of] : [])])
    const [used = [], total] = values
    const shares = used.map((value, at) => (!total || value === null ? value : total[at] ? value / total[at] : null))
    const all = { times, values: [shares] }
    // PVE's averages over a month take hours to show a storage that has just filled.
    return current === null ? all : endWithValue(all, current)
  }, [readings, measure, current])
  if (!measure || !isAvailable) return null
  const subject = sanitizeInlineName(subjectNameOf(row), 40)
  const name = t(`overview:${measure.name}`, { node: subject, storage: subject })
  return (
    <div className="pt-1">
      <Chart
        name={name}
        help={t('overview:chartHelp', { name })}
        table={table}
        max={1}
        format={formatPercent}
        formatTime={(time) => (row.subject.kind === 'storage' ? formatDay(time, locale) : formatClock(time))}
        notRead={t('overview:notSeen')}
        events={changes
          .slice(0, 1)
          .map((version) => ({ time: changeTimeOf(version), label: t('overview:chartChanged'), isChange: true }))}
        namesEvents
        low
      />
    </div>
  )
}
