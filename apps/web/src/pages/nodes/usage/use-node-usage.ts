import { averageRrdPoints, rrdStepSec } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { apiQuery, pveQuery } from '../../../api/index.ts'
import { type ChartCursor, parseChartSpan } from '../../../charts/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'
import { toNodePoints } from './shares.ts'

const minute = 60_000

/** The history of a node and its guests, and the point at the cursor. The address keeps the span and a pinned time. */
export function useNodeUsage(node: string) {
  const cluster = useClusterId()
  const { search, change } = useUrlSearch()
  const span = parseChartSpan(search.span)
  const staleTime = span === 'hour' ? minute : 5 * minute
  const refetchInterval = ({ state }: { state: { error: unknown } }) => state.error === null && staleTime
  const history = useQuery({
    ...pveQuery(cluster, 'nodeHistory', { node }, { timeframe: span, cf: 'AVERAGE' }),
    staleTime,
    refetchInterval,
  })
  const guests = useQuery({
    ...apiQuery('readGuestUsage', { params: { cluster, node }, query: { span } }),
    enabled: history.isSuccess,
    staleTime,
    refetchInterval,
  })
  const averages = useMemo(() => averageRrdPoints(history.data?.data ?? [], rrdStepSec[span]), [history.data, span])
  const points = useMemo(() => toNodePoints(averages, guests.data), [averages, guests.data])

  const [pointed, move] = useState<number | null>(null)
  const pointAt = (time: number) => points.findLast((point) => point.time <= time)
  const pinned = pointAt(Number(search.at))?.time ?? null
  const pin = (time: number | null) => change({ at: time === null ? undefined : String(time) })
  const cursor = { time: pointed ?? pinned, move, pin } satisfies ChartCursor
  const [first, second] = points
  return {
    history,
    guests,
    points,
    cursor,
    pinned,
    span,
    point: pointAt(cursor.time ?? Infinity),
    // PVE 8 has longer steps than those asked for.
    stepSec: first && second ? second.time - first.time : rrdStepSec[span],
    setSpan: (next: string) => change({ span: next }),
  }
}
export type NodeUsage = ReturnType<typeof useNodeUsage>
