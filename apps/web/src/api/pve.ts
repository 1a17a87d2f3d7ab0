import { passThrough, type PassThroughName, type PassThroughReply } from '@steward/contracts'
import type { ForwardedReply } from '@steward/pve-format'
import { queryOptions } from '@tanstack/react-query'
import { buildPath, sendApiRequest, toApiError } from './client.ts'
import { retriesOnce } from './query.ts'

type Placeholders<Path> = Path extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never
type Entry<N extends PassThroughName> = (typeof passThrough)[N]
type Params<N extends PassThroughName> = Readonly<Record<Placeholders<Entry<N>['path']>, string | number>>
type QueryNames<N extends PassThroughName> = Entry<N> extends { query: readonly (infer Q extends string)[] } ? Q : never
type Query<N extends PassThroughName> = Readonly<Partial<Record<QueryNames<N>, string | number>>>

/**
 * Query options for one of PVE's own replies, read with the user's ticket:
 * `useQuery(pve(cluster, 'guestConfig', { node, kind, vmid }))`.
 */
export const pveQuery = <N extends PassThroughName>(cluster: string, name: N, params: Params<N>, query?: Query<N>) =>
  queryOptions({
    queryKey: ['pve', cluster, name, params, query ?? {}] as const,
    queryFn: ({ signal }) => {
      const path = buildPath(passThrough[name].path, params, query)
      return sendApiRequest<PassThroughReply<ForwardedReply<Entry<N>['path']>>>({
        method: 'GET',
        path: `/api/clusters/${encodeURIComponent(cluster)}/pve${path}`,
        signal,
      })
    },
    staleTime: 10_000,
    // Slow calls to a node are queued in the server, and a page that refetches all its queries may overflow that queue.
    retry: (count, error) => (isHeldBack(error) ? count < 4 : retriesOnce(count, error)),
  })

const isHeldBack = (error: Error) => toApiError(error).code === 'too-many-requests'

/** The retry policy for plans: the previous page's slow calls may still occupy a node. */
export const retriesIfPaused = (count: number, error: Error): boolean => isHeldBack(error) && count < 4
