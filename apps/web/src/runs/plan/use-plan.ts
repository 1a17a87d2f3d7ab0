import { uncheckedRequest, type RunPlan, type RunRow } from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import {
  api,
  invalidate,
  apiQuery,
  retriesIfPaused,
  serverNow,
  toApiError,
  useHasReconnected,
  useSession,
  useSubmit,
} from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { expectRun } from '../run-host-state.ts'
import { newIdempotencyKey, type RunRequest } from '../run-request.ts'
import { useEarlyPress } from './use-early-press.ts'

/** The interval at which the plan is requested again while another run changes the same object. */
const askAgainMs = 3000
const typingMs = 300
const justReadMs = 30_000

/** Input that is needed for the start: a confirmation, and the sign-in of root@pam. */
type Given = {
  confirm?: string
  root?: { password: string; otp?: string }
  planned?: { from: number; until: number }
}

/**
 * Loads the plan of a change whenever it is opened, and starts exactly that plan. The idempotency key of a start is
 * kept while its outcome is unknown, so that pressing again creates no second run.
 */
export function usePlan(latest: RunRequest, onStarted: (id: number) => void) {
  const cluster = useClusterId()
  const { runRequest, isTyping, settle } = useSettled(latest)
  const [override, setOverride] = useState<string[] | null>(null)
  const request = { ...uncheckedRequest(runRequest), ...(override && { override }) }
  const query = useQuery({
    ...apiQuery('planRun', { params: { cluster }, body: request }),
    // The form that leads here has just read it, and a second reading would try a wrong password twice.
    staleTime: justReadMs,
    gcTime: 0,
    placeholderData: keepPreviousData,
    retry: retriesIfPaused,
    refetchInterval: ({ state }) => (state.data && state.data.busyWith !== null ? askAgainMs : false),
  })
  useEffect(() => expectRun(), [])
  const plan = query.data
  /** The plan on the screen is still that of an earlier input. */
  const isOutdated = isTyping || query.isPlaceholderData
  const early = useEarlyPress({ plan, isWaiting: isOutdated || query.isPending, inputText: JSON.stringify(latest) })
  const [read, setRead] = useState<string | null>(null)
  if (isOutdated && read !== null) setRead(null)
  if (plan && read === null && !isOutdated) setRead(plan.hash)
  /** Set while the plan is being refetched: starting the outdated one would be refused. */
  const [isAskedAgain, setAskedAgain] = useState(false)
  const key = useRef<string | null>(null)
  /** The times of the first and the last press with this idempotency key. */
  const [pressed, setPressed] = useState({ first: 0, last: 0 })
  const submit = useSubmit(async (given: Given) => {
    if (!plan || isOutdated) return
    const isFirst = key.current === null
    setPressed(({ first }) => ({ first: isFirst ? serverNow() : first, last: Date.now() }))
    key.current ??= newIdempotencyKey()
    try {
      const { id } = await api.startRun({
        params: { cluster },
        body: {
          ...request,
          continues: runRequest.continues,
          input: plan.input,
          hash: plan.hash,
          key: key.current,
          ...given,
        },
      })
      key.current = null
      await invalidate('listRuns')
      onStarted(id)
    } catch (error) {
      const { code } = toApiError(error)
      // After these errors it is unknown whether the run started, so keep the key: a retry then finds the same run.
      if (code !== 'steward-away' && code !== 'internal') key.current = null
      if (code === 'run-plan-changed' || code === 'run-blocked' || code === 'run-busy') await query.refetch()
      throw error
    }
  })
  const isBack = useHasReconnected(submit.error?.code === 'steward-away')
  const began = useBegun({ plan, pressed, isAsked: isBack })
  useEffect(() => {
    if (typeof began === 'number') onStarted(began)
    // oxlint-disable-next-line react/exhaustive-deps -- once for each run that began
  }, [began])
  return {
    plan: plan ?? null,
    isLoading: query.isFetching && !plan,
    isReading: query.isFetching,
    error: plan === undefined && query.error ? toApiError(query.error) : null,
    again: () => {
      setAskedAgain(true)
      void query.refetch().finally(() => setAskedAgain(false))
    },
    /** Whether the plan has changed since it was opened. */
    isOther: plan !== undefined && read !== null && plan.hash !== read,
    /** Requests the plan again with these blocking checks overridden. */
    override: (keys: string[]) => {
      setOverride(keys)
      setRead(null)
    },
    start: (given: Given) => submit.run(given),
    busy: submit.busy || isAskedAgain || isOutdated,
    isOutdated,
    /** Keeps a press until the plan of the latest input has arrived, which is requested at once. */
    pressEarly: () => {
      early.keep()
      settle()
    },
    isPressDue: early.isDue,
    startError: submit.error,
    /** Steward was unreachable at the press, is back, and has no such run. */
    nothingStarted: began === 'nothing',
  }
}

/** Debounces the input, because each plan reads from PVE. */
function useSettled(latest: RunRequest): { runRequest: RunRequest; isTyping: boolean; settle: () => void } {
  const [runRequest, setRunRequest] = useState(latest)
  const text = JSON.stringify(latest)
  const isTyping = text !== JSON.stringify(runRequest)
  useEffect(() => {
    if (!isTyping) return undefined
    const timer = setTimeout(setRunRequest, typingMs, latest)
    return () => clearTimeout(timer)
    // oxlint-disable-next-line react/exhaustive-deps -- the text stands for the input
  }, [text, isTyping])
  return { runRequest, isTyping, settle: () => setRunRequest(latest) }
}

type Pressed = { plan: RunPlan | undefined; pressed: { first: number; last: number }; isAsked: boolean }

/** Finds out whether a start whose response was lost created a run: its id, or 'nothing'. */
function useBegun({ plan, pressed, isAsked }: Pressed): number | 'nothing' | null {
  const cluster = useClusterId()
  const user = useSession()?.session?.user
  const { data } = useQuery({
    queryKey: ['begun', cluster, pressed.last],
    queryFn: async ({ signal }) => api.listRuns({ params: { cluster } }, signal),
    enabled: isAsked,
    gcTime: 0,
  })
  if (!isAsked || !data || !plan) return null
  const isIt = ({ runbook, subject, startedAt, user: whose }: RunRow) =>
    whose === user && runbook === plan.runbook && subject.id === plan.subject.id && startedAt >= pressed.first - 2
  return data.find(isIt)?.id ?? 'nothing'
}
export type PlanView = ReturnType<typeof usePlan>
