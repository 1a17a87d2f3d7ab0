import type {
  ClusterStatus,
  CollectionReply,
  FindingRow,
  GuestRow,
  NodeRow,
  StorageRow,
  TaskRow,
} from '@steward/contracts'
import { useQuery, type UseQueryResult } from '@tanstack/react-query'
import { type ApiError, lastReadOf, apiQuery, toApiError, useTimeDerivedValue } from '../api/index.ts'
import { useClusterId } from './cluster-context.ts'

/** Data counts as stale after three missed polls, which come every 5 to 10 s. */
export const staleAfterSeconds = 30

export type ClusterRows<Row> = {
  rows: readonly Row[]
  /** Unix seconds; null before the first reading. */
  readAt: number | null
  /** The rows have not arrived yet: neither a number nor “none” may be shown. */
  isLoading: boolean
  /** The rows are older than three polls: show them dimmed, with `<StaleNote>`. */
  isStale: boolean
  /** Set only when there is nothing to show. A failed refresh keeps the last rows and their age. */
  error: ApiError | null
  again: () => void
}

const none: readonly never[] = []

const params = (cluster: string) => ({ params: { cluster } })
/** Whether Steward is still waiting for PVE's first response, so that empty lists mean nothing yet. */
const isConnecting = ({ connection }: ClusterStatus): boolean => connection.state === 'connecting'
const whenRead = ({ parts: sections }: ClusterStatus): number =>
  sections.find(({ part: section }) => section === 'resources')?.readAt ?? 0
const readState = (status: ClusterStatus) => ({ lastReading: whenRead(status), connecting: isConnecting(status) })

function useRows<Row>(query: UseQueryResult<CollectionReply<Row>>): ClusterRows<Row> {
  const cluster = useClusterId()
  // A page calls this dozens of times, and each query observer costs time on every render.
  const { lastReading = 0, connecting = false } =
    useQuery({ ...apiQuery('readCluster', params(cluster)), select: readState }).data ?? {}
  const own = query.data?.readAt ?? null
  // An unchanged list brings no patch, so the age of the last reading counts, not that of the last change.
  const readAt = () => (own === null ? null : Math.max(own, lastReading, lastReadOf(cluster)))
  const isStale = useTimeDerivedValue((now) => now - (readAt() ?? now) > staleAfterSeconds)
  return {
    rows: query.data?.rows ?? none,
    readAt: readAt(),
    isLoading: query.isPending || (connecting && own === null),
    isStale,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
}

export const useGuests = (): ClusterRows<GuestRow> => useRows(useQuery(apiQuery('listGuests', params(useClusterId()))))

/** PVE lists nodes in a different order each time. */
const sortedByName = (reply: CollectionReply<NodeRow>): CollectionReply<NodeRow> => ({
  ...reply,
  rows: reply.rows.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })),
})
export const useNodes = (): ClusterRows<NodeRow> =>
  useRows(useQuery({ ...apiQuery('listNodes', params(useClusterId())), select: sortedByName }))
export const useStorages = (): ClusterRows<StorageRow> =>
  useRows(useQuery(apiQuery('listStorages', params(useClusterId()))))
export const useTasks = (): ClusterRows<TaskRow> => useRows(useQuery(apiQuery('listTasks', params(useClusterId()))))

export const useFindings = (): ClusterRows<FindingRow> =>
  useRows(useQuery(apiQuery('listFindings', params(useClusterId()))))

/** When anything of this cluster was read last (Unix seconds). */
export function useLastRead(): number | null {
  const { clusterStatus } = useCluster()
  return Math.max(clusterStatus ? whenRead(clusterStatus) : 0, lastReadOf(useClusterId())) || null
}

/**
 * The cluster's status. The stream does not send changes of read times alone, so pages that show them refetch every
 * `againMs`.
 */
export function useCluster({ againMs = false }: { againMs?: number | false } = {}): {
  clusterStatus: ClusterStatus | null
  error: ApiError | null
  isLoading: boolean
  again: () => void
} {
  const query = useQuery({ ...apiQuery('readCluster', params(useClusterId())), refetchInterval: againMs })
  return {
    clusterStatus: query.data ?? null,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    isLoading: query.isPending,
    again: () => void query.refetch(),
  }
}
