import type { ClusterSummary, RunRow } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery } from '../api/index.ts'
import { useClusterId } from './cluster-context.ts'

const changesSummary = ({ changes = [] }: RunRow) => changes.includes('packages') || changes.includes('job')
const lastChangeOf = (runs: readonly RunRow[]): number =>
  Math.max(0, ...runs.map((run) => (changesSummary(run) ? (run.endedAt ?? 0) : 0)))

/** The server responds at once with what it has, so poll again soon while it is still reading. */
const againMs = (summary: ClusterSummary | undefined, count: number): number =>
  summary?.updates.isReading || (summary?.jobs === null && count < 8) ? Math.min(500 * 2 ** count, 10_000) : 60_000

/** Updates, backup jobs and the forecast for storages. undefined until they have arrived. */
export function useSummary(): { summary: ClusterSummary | undefined; hasFailed: boolean } {
  const params = { cluster: useClusterId() }
  const runs = useQuery({ ...apiQuery('listRuns', { params }), staleTime: 60_000, select: lastChangeOf })
  const updatedAt = runs.data ?? 0
  const { data, isError } = useQuery({
    ...apiQuery('readSummary', { params, query: { updatedAt } }),
    enabled: !runs.isPending,
    staleTime: 30_000,
    refetchInterval: ({ state }) => againMs(state.data, state.dataUpdateCount),
    placeholderData: (previous, query) =>
      JSON.stringify(query?.queryKey ?? []).includes(JSON.stringify(params)) ? previous : undefined,
  })
  return { summary: data, hasFailed: isError && !data }
}
