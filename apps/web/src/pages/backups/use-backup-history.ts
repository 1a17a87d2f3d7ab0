import { useQuery } from '@tanstack/react-query'
import { apiQuery, queryClient, toApiError } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

/** Shows the stored history at once, and replaces it when PVE has listed its storages, which can take long. */
export function useBackupHistory() {
  const params = { cluster: useClusterId() }
  const freshQuery = apiQuery('readBackupHistory', { params, query: { fresh: '1' } })
  const stored = useQuery({
    ...apiQuery('readBackupHistory', { params, query: {} }),
    staleTime: 60_000,
    enabled: () => queryClient.getQueryData(freshQuery.queryKey) === undefined,
  })
  const fresh = useQuery({ ...freshQuery, staleTime: 60_000, enabled: stored.data !== undefined })
  const history = fresh.data ?? stored.data
  return {
    history,
    isFresh: fresh.data !== undefined || fresh.isError,
    isLoading: history === undefined,
    error: history === undefined && stored.error ? toApiError(stored.error) : null,
    again: () => void stored.refetch(),
  }
}
