import type { RunRow, RunbookId } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, toApiError, useIsClusterAdmin, useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { needsUser } from './run-states.ts'

const none: readonly RunRow[] = []

/** All runs of the cluster that the user may see; the live stream says when they are to be read again. */
export function useRuns() {
  const query = useQuery({ ...apiQuery('listRuns', { params: { cluster: useClusterId() } }), staleTime: 60_000 })
  return {
    rows: query.data ?? none,
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
}

/** Like `useRuns`, which has only those child runs that wait for a user, but with all recent ones. */
export function useRunsWithChildren(): ReturnType<typeof useRuns> {
  const runs = useRuns()
  const children = useQuery(apiQuery('listChildRuns', { params: { cluster: useClusterId() } }))
  return {
    rows: [...new Map([...(children.data ?? none), ...runs.rows].map((run) => [run.id, run])).values()],
    isLoading: runs.isLoading || children.isPending,
    error: runs.error ?? (children.data === undefined && children.error ? toApiError(children.error) : null),
    again() {
      runs.again()
      void children.refetch()
    },
  }
}

/** Whether a run waits for this user: their own, or one that they can take over. */
export function useRunNeedsCurrentUser(): (run: RunRow) => boolean {
  const user = useSession()?.session?.user
  const administers = useIsClusterAdmin(useClusterId())
  return (run) => needsUser(run) && (administers || run.user === user)
}

/** The runbooks that the server offers to this user. */
export function useOfferedRunbooks(): ReadonlySet<RunbookId> {
  const query = useQuery({
    ...apiQuery('listRunbooks', { params: { cluster: useClusterId() } }),
    staleTime: Infinity,
    select: toSet,
  })
  return query.data ?? nothing
}
const nothing: ReadonlySet<RunbookId> = new Set()
const toSet = (ids: readonly RunbookId[]): ReadonlySet<RunbookId> => new Set(ids)

/** The shutdown of everything that has begun and not ended yet, if any. */
export const useShutdownUnderWay = (): RunRow | undefined =>
  useRuns().rows.find(({ power, endedAt }) => power !== undefined && endedAt === null)
