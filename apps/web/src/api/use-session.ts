import type { SessionState } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { api, forgetRefusedReads } from './client.ts'
import { setServerTime } from './clock.ts'
import { invalidate, loadOfflineCache, apiQuery, queryClient } from './query.ts'

/** The current session. Pages that need a sign-in always have one: the router reads it before it opens them. */
export function useSession(): SessionState | undefined {
  return useQuery({ ...apiQuery('readSession'), staleTime: Infinity }).data
}

/** Whether the user may change the settings of the cluster. */
export const useIsClusterAdmin = (cluster: string): boolean =>
  useSession()?.session?.administers.includes(cluster) ?? false

/** Users who may only see their own guests get a simple page of them. */
export const useSeesOnlyOwnGuests = (cluster: string | null): boolean =>
  useSession()?.session?.ownGuests.some((id) => id === cluster) ?? false

/** Consoles and shells are only offered to users who may open one. */
export function useMayOpenConsole(what: 'consoles' | 'shells', cluster: string): boolean {
  const session = useSession()?.session
  return session?.mode === 'signed-in' && session[what].includes(cluster)
}

/**
 * Whether the session was opened with the code from the terminal. It is read-only, except that it can confirm node
 * certificates.
 */
export const useIsTerminalCodeSession = (): boolean => useSession()?.session?.mode === 'terminal'

/** Reads the session again, also for the router's guards, which take it from the cache. */
export async function refreshSession(): Promise<SessionState> {
  const state = await queryClient.fetchQuery({ ...apiQuery('readSession'), staleTime: 0 })
  setServerTime(state.now)
  return state
}

/** Ends the session, opens the sign-in page and deletes all data: the next user must not see any of it. */
export async function signOutAndClear(everywhere: boolean, toSignIn: () => Promise<void>): Promise<void> {
  await (everywhere ? api.signOutEverywhere() : api.signOut())
  await toSignIn()
  await (await loadOfflineCache()).clearOfflineCache()
  queryClient.removeQueries({ predicate: ({ queryKey }) => queryKey[0] !== 'readSession' })
  await invalidate('readSession')
}

const accessIn = (state: SessionState | undefined) => {
  const { user, mode, clusters } = state?.session ?? {}
  return state && JSON.stringify([user, mode, clusters])
}

/** Reads everything again after a sign-in, in this tab or another one. Called once, by the router. */
export function resumeAfterSignIn(): () => void {
  let last: string | undefined
  return queryClient.getQueryCache().subscribe(({ query: { queryKey } }) => {
    if (queryKey[0] !== 'readSession') return
    const state = queryClient.getQueryData(apiQuery('readSession').queryKey)
    const before = last
    last = accessIn(state) ?? last
    if (before === undefined || last === before || !state?.session || state.session.mode === 'known') return
    forgetRefusedReads()
    void queryClient.invalidateQueries({ predicate: (query) => query.queryKey[0] !== 'readSession' })
  })
}
