import type { StorageRow } from '@steward/contracts'
import { usableCapacityOf } from '@steward/pve-format'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import { Chart, parseChartSpan, toChartTable } from '../../charts/index.ts'
import { NodeQueryBoundary, useClusterId, storageAuditPermission } from '../../cluster/index.ts'
import { formatSize } from '../../format/index.ts'
import { useT } from '../../messages/index.ts'
import { useUrlSearch } from '../../routes/index.ts'
import { sanitizeInlineName, Section } from '../../ui/index.ts'
import { ChartSpanPicker, useChartTime } from '../nodes/index.ts'

const bytes = (value: number) => formatSize(value)
const tenMinutes = 600_000

/** PVE's own history of a storage's usage. It reads a file on the node, not the storage itself. */
export function StorageChart({ row }: { row: StorageRow }) {
  const t = useT()
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  // A storage fills over days, not minutes.
  const span = parseChartSpan(search.span ?? 'month')
  const mayAsk = row.unknown !== 'node-offline' && row.unknown !== 'node-silent'
  const history = useQuery({
    ...pveQuery(
      cluster,
      'storageHistory',
      { node: row.node, storage: row.storage },
      { timeframe: span, cf: 'AVERAGE' },
    ),
    enabled: mayAsk,
    staleTime: tenMinutes,
    placeholderData: keepPreviousData,
  })
  const formatTime = useChartTime(span)
  const readings = history.data?.data
  const table = useMemo(() => toChartTable(readings ?? [], ['used']), [readings])
  if (!mayAsk) return null
  const chart = (
    <Chart
      name={t('storage:chartUsed')}
      help={t('node:chartHelp', { name: t('storage:chartUsed') })}
      table={table}
      format={bytes}
      formatTime={formatTime}
      notRead={t('node:notRead')}
      max={usableCapacityOf(row)}
      isBinary
    />
  )
  return (
    <Section
      label={t('storage:chart')}
      action={<ChartSpanPicker span={span} onPick={(next) => change({ span: next })} />}
    >
      {history.isPending ? (
        chart
      ) : (
        <NodeQueryBoundary
          query={history}
          right={storageAuditPermission(row.storage)}
          node={sanitizeInlineName(row.node)}
        >
          {(data) => (data.length === 0 ? <p className="text-sm text-ink-2">{t('node:noHistory')}</p> : chart)}
        </NodeQueryBoundary>
      )}
    </Section>
  )
}
