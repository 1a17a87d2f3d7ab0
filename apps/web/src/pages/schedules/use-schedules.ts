import { useQuery } from '@tanstack/react-query'
import { apiQuery, toApiError } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'

export function useSchedules() {
  // The live stream only reports runs, and a time with nothing to do has none.
  const query = useQuery({
    ...apiQuery('listSchedules', { params: { cluster: useClusterId() } }),
    refetchInterval: 30_000,
  })
  return {
    rows: query.data ?? [],
    isLoading: query.data === undefined,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
}
