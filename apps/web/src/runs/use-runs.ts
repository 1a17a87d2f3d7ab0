import type { RunRow, RunbookId } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { q, toApiError, useAdministers, useSession } from '../api/index.ts'
import { useClusterId } from '../cluster/index.ts'
import { needsUser } from './run-states.ts'

const none: readonly RunRow[] = []

/** All runs of the cluster that the user may see; the live stream says when they are to be read again. */
export function useRuns() {
  const query = useQuery({ ...q('listRuns', { params: { cluster: useClusterId() } }), staleTime: 60_000 })
  return {
    rows: query.data ?? none,
    isLoading: query.isPending,
    error: query.data === undefined && query.error ? toApiError(query.error) : null,
    again: () => void query.refetch(),
  }
}

/** Whether a run waits for this user: their own, or one that they can take over. */
export function useNeedsMe(): (run: RunRow) => boolean {
  const user = useSession()?.session?.user
  const administers = useAdministers(useClusterId())
  return (run) => needsUser(run) && (administers || run.user === user)
}

/** The runbooks that the server offers to this user. */
export function useOffered(): ReadonlySet<RunbookId> {
  const query = useQuery({
    ...q('listRunbooks', { params: { cluster: useClusterId() } }),
    staleTime: Infinity,
    select: toSet,
  })
  return query.data ?? nothing
}
const nothing: ReadonlySet<RunbookId> = new Set()
const toSet = (ids: readonly RunbookId[]): ReadonlySet<RunbookId> => new Set(ids)
