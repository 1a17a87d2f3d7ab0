import { type BootScreen, diagnosisTimeframes, type GuestDiagnosis } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useCallback, useState } from 'react'
import { api, apiQuery, toApiError, useSession } from '../../../api/index.ts'
import { useClusterId } from '../../../cluster/index.ts'
import { useUrlSearch } from '../../../routes/index.ts'

const pollMs = 700
const stuckPollMs = 10_000
/** A diagnosis runs a script in the guest, so neither a reconnect nor a retry may repeat it. */
const once = { staleTime: 'static', gcTime: 0, retry: false } as const

type Request = { round: number; screen?: BootScreen | undefined; internetTarget?: string | undefined }

/** Starts a diagnosis for the time in the address, and follows it until it is complete. */
export function useDiagnosis(vmid: string) {
  const params = { cluster: useClusterId(), vmid }
  const { search } = useUrlSearch()
  const at = /^[1-9]\d{0,9}$/.test(search.at ?? '') ? Number(search.at) : undefined
  const timeframe = diagnosisTimeframes.find((name) => name === search.timeframe)
  const isSignedIn = useSession()?.session?.mode === 'signed-in'
  const [request, setRequest] = useState<Request>({ round: 0 })
  const { round, screen, internetTarget } = request
  const again = useCallback(
    (next: Omit<Request, 'round'> = {}) => setRequest((last) => ({ ...next, round: last.round + 1 })),
    [],
  )
  // One press tests the internet once, and not again on the way back from a past time.
  if (at !== undefined && internetTarget !== undefined) setRequest({ round })

  const started = useQuery({
    ...once,
    queryKey: ['diagnosis', params, at, round],
    queryFn: () =>
      at === undefined && isSignedIn
        ? api.startGuestDiagnosis({ params, body: { internetTarget } })
        : api.readGuestDiagnosis({ params, query: { at, timeframe } }),
  })
  const followed = useQuery({
    ...apiQuery('readGuestDiagnosis', { params, query: { id: started.data?.id, screen, timeframe } }),
    ...once,
    enabled: started.data !== undefined,
    refetchInterval: ({ state }) => (state.error || state.data?.isComplete ? false : pollMs),
  })
  const failure = started.error ?? followed.error
  const error = failure && toApiError(failure)
  // The age rules out a loop if the server loses every diagnosis at once.
  const hasExpired = error?.code === 'not-found' && followed.errorUpdatedAt - started.dataUpdatedAt > 60_000
  if (hasExpired) setRequest({ round: round + 1, screen })

  // A complete answer stays until the next one is complete too, so that the page does not flicker.
  const [shown, setShown] = useState<GuestDiagnosis>()
  const newest = followed.data ?? (shown ? undefined : started.data)
  if (newest && newest !== shown && (newest.isComplete || !shown?.isComplete)) setShown(newest)
  const isChecking = !error && !followed.data?.isComplete

  // What blocks a guest often ends by itself.
  const verdict = shown?.stuck?.verdict ?? 'not-stuck'
  const { data: stuck } = useQuery({
    queryKey: ['diagnosis-stuck', params, shown?.id],
    queryFn: () => api.readStuck({ params }),
    initialData: shown?.isComplete ? (shown.stuck ?? undefined) : undefined,
    enabled: verdict !== 'not-stuck' && !isChecking,
    staleTime: stuckPollMs,
    refetchInterval: stuckPollMs,
    gcTime: 0,
  })
  if (stuck && stuck.verdict !== verdict && shown === followed.data && !isChecking) setRequest({ round: round + 1 })

  return {
    diagnosis: shown && { ...shown, stuck: stuck ?? shown.stuck },
    isChecking,
    error,
    at,
    timeframe,
    screen,
    again,
    setScreen: (seen: BootScreen | undefined) => setRequest({ ...request, screen: seen }),
  }
}

export type DiagnosisSource = ReturnType<typeof useDiagnosis>
