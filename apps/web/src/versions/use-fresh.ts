import { type QueryKey, useQuery, type UseQueryOptions } from '@tanstack/react-query'

/**
 * Queries versions with a fresh read from PVE. That takes seconds while a node does not respond, so the stored ones are
 * shown until then, with `isReading`. `ask` builds the query with or without `fresh`.
 */
export function useFreshVersionsQuery<Data, Key extends QueryKey>(
  ask: (fresh: { fresh?: '1' }) => UseQueryOptions<Data, Error, Data, Key>,
  refetchInterval?: number,
) {
  const stored = useQuery({ ...ask({}), staleTime: 0, refetchOnWindowFocus: false })
  const fresh = useQuery({ ...ask({ fresh: '1' }), staleTime: 0, refetchInterval: refetchInterval ?? false })
  // Only the first refresh is indicated; otherwise the indicator would blink at each interval.
  const isReading = fresh.isFetching && !fresh.isFetchedAfterMount
  return { ...fresh, isReading, data: fresh.data === undefined ? stored.data : fresh.data }
}
