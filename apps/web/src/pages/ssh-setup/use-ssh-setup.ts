import type {
  ConsoleReply,
  ContainerAccessChange,
  SshSetupAction,
  SshSetupPlan,
  SshSetupResult,
} from '@steward/contracts'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useCallback, useRef, useState } from 'react'
import { api, type ApiError, apiQuery, invalidate, toApiError, useSubmit } from '../../api/index.ts'

type Request = {
  action?: SshSetupAction
  node?: string
  onlyOutdated?: boolean
  containerAccess?: ContainerAccessChange
}

export type SshSetupState = {
  request: Request
  /** Plans again, and drops the result. */
  change: (request: Request) => void
  plan: SshSetupPlan | undefined
  phase: 'planning' | 'ready' | 'running' | 'testing' | 'ended'
  results: SshSetupResult['nodes']
  /** The last line that the user sent did not start the script. */
  didNotStart: boolean
  error: ApiError | null
  open: () => Promise<ConsoleReply>
  onRunning: (isRunning: boolean) => void
}

/** The plan, terminal and result of one command that changes SSH access. */
export function useSshSetup(cluster: string, initial: Request = {}): SshSetupState {
  const [request, setRequest] = useState(initial)
  // Once the command runs, a newer plan must not replace its terminal.
  const [started, setStarted] = useState<SshSetupPlan | undefined>()
  const [results, setResults] = useState<SshSetupResult['nodes']>([])
  const [didNotStart, setDidNotStart] = useState(false)
  /** While one node is tried in its own terminal, the failures of the others must not be forgotten. */
  const others = useRef<SshSetupResult['nodes']>([])
  const opened = useRef('')
  const query = useQuery({
    ...apiQuery('planSshSetup', { params: { cluster }, body: request }),
    placeholderData: keepPreviousData,
    gcTime: 0,
    // Another tab may have done it.
    refetchOnWindowFocus: true,
    refetchInterval: ({ state: { data } }) =>
      data?.nodes.length === 0 ? 1000 : data?.nodes.some(({ isOffline }) => isOffline) ? 15_000 : false,
  })
  const plan = started ?? query.data
  const { action = 'install', terminal } = plan ?? {}
  const node = terminal?.node ?? ''
  const targets = plan?.nodes.flatMap((entry) => (entry.isTarget ? entry.node : [])).join() ?? ''
  const open = useCallback(async () => {
    const reply = await api.openSshSetup({ params: { cluster }, body: { action, node, targets: targets.split(',') } })
    opened.current = reply.console
    return reply
  }, [cluster, action, node, targets])
  const finish = useSubmit(async () => {
    const { nodes } = await api.finishSshSetup({ params: { cluster }, body: { console: opened.current } })
    setDidNotStart(nodes.length === 0)
    if (nodes.length === 0) return setStarted(undefined)
    await invalidate('readChannel', 'planSshSetup', 'readUpdateTasks')
    setResults([...others.current, ...nodes])
    // The focused button or terminal is gone.
    document.querySelector('h1')?.focus()
  })
  function phaseOf(): SshSetupState['phase'] {
    if (results.length > 0 || finish.error) return 'ended'
    if (started) return finish.busy ? 'testing' : 'running'
    return query.isPending || query.isPlaceholderData ? 'planning' : 'ready'
  }
  return {
    request,
    change(next) {
      if (next.node === undefined) others.current = []
      else if (results.length > 0) others.current = results.filter((result) => result.node !== next.node)
      setRequest(next)
      setStarted(undefined)
      setResults([])
      setDidNotStart(false)
      finish.forget()
      if (query.error) void query.refetch()
    },
    plan: results.length > 0 && query.data ? { ...query.data, action } : plan,
    phase: phaseOf(),
    // The user may have compared a key or repeated a test by hand since.
    results: results.map((result) =>
      result.outcome !== 'script-failed' && query.data?.nodes.some((now) => now.node === result.node && !now.isNeeded)
        ? { ...result, outcome: 'done' }
        : result,
    ),
    didNotStart,
    error: finish.error ?? (query.error && toApiError(query.error)),
    open,
    onRunning: (isRunning) => (isRunning ? setStarted(plan) : finish.run()),
  }
}
