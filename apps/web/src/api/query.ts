import type { RouteName } from '@steward/contracts'
import type { CallArgs, Reply } from '@steward/contracts/schemas'
import { QueryClient, queryOptions } from '@tanstack/react-query'
import { request, toApiError } from './client.ts'
import { keepNewestStatus } from './newest-status.ts'

type ReadName = Extract<RouteName, `${'read' | 'list' | 'check' | 'plan'}${string}`>
type Args<N extends ReadName> = {} extends CallArgs<N> ? [args?: CallArgs<N>] : [args: CallArgs<N>]

const everySecond = 1000

export const retriesOnce = (count: number, error: Error) => count < 1 && toApiError(error).code === 'steward-away'

export const queryClient = new QueryClient({
  defaultOptions: {
    queries: {
      staleTime: 5 * everySecond,
      // The live stream reports changes, so there is no need to read again on every focus.
      refetchOnWindowFocus: false,
      retry: retriesOnce,
    },
  },
})

keepNewestStatus(queryClient)

const keyOf = (name: ReadName, args: unknown) => [name, args ?? {}] as const

/** Query options for a reading route: `useQuery(apiQuery('listGuests', { params: { cluster } }))`. */
export function apiQuery<N extends ReadName>(name: N, ...[args]: Args<N>) {
  return queryOptions({
    queryKey: keyOf(name, args),
    queryFn: ({ signal }): Promise<Reply<N>> => request(name, args, signal),
  })
}

/** The last known data, for a bad connection. Loaded on demand, so that the first page does not wait for it. */
export const loadOfflineCache = () => import('./offline-cache.ts')

/** Refetches these routes wherever their data is shown. */
export async function invalidate(...names: readonly ReadName[]): Promise<void> {
  await Promise.all(names.map((name) => queryClient.invalidateQueries({ queryKey: [name] })))
}
