import { basePath } from './base-path.ts'
import { useEffect, useState, useSyncExternalStore } from 'react'
import { applyLiveMessage } from './apply-live.ts'
import { onBackForwardCache } from './back-forward-cache.ts'
import { invalidate, queryClient } from './query.ts'
import { reloadAfterUpdate } from './reload-after-update.ts'
import { joinSharedStream, type StreamEvent } from './shared-stream.ts'

/** The state of the live stream. `lost` has the time of the loss; `paused` applies while the tab is hidden. */
export type StreamState = { state: 'idle' | 'connecting' | 'open' | 'paused' } | { state: 'lost'; since: number }

const closeAfterHiddenMs = 30_000
/** A sign-in ends the previous session, and the new cookie arrives a moment later. Streams reopen after 3 s. */
const cookieAfterMs = 1000

let state: StreamState = { state: 'idle' }
let cluster: string | null = null
let account = ''
let leave: (() => void) | null = null
let build: string | null = null
let hideTimer: ReturnType<typeof setTimeout> | undefined
const listeners = new Set<() => void>()

function set(next: StreamState): void {
  if (next.state === state.state) return
  state = next
  for (const listener of listeners) listener()
}

function open(): void {
  if (cluster === null || leave) return
  if (state.state !== 'lost') set({ state: 'connecting' })
  const of = cluster
  const address = `${basePath}/api/clusters/${encodeURIComponent(of)}/live`
  leave = joinSharedStream(address, `${address} ${account}`, (news) => hear(of, news))
}

function hear(of: string, news: StreamEvent): void {
  if ('message' in news) {
    const outcome = applyLiveMessage(queryClient, of, news.message)
    if (outcome === null) return
    // After an update of the server this page may be too old for its contract.
    if (build !== null && build !== outcome) reloadAfterUpdate()
    // The stream has opened again. Steward may have restarted meanwhile, which leaves the session without its sign-in.
    if (build !== null) void invalidate('readSession')
    build = outcome
    return
  }
  // Repeats requests that failed while the server was unreachable.
  if (news.state === 'open' && state.state === 'lost')
    void queryClient.refetchQueries({ predicate: (query) => query.state.status === 'error' })
  // The stream also ends with its session, which another tab may have signed out or replaced.
  if (news.state === 'lost' && (news.refused || state.state !== 'lost'))
    setTimeout(() => void invalidate('readSession', ...(news.refused ? (['readCluster'] as const) : [])), cookieAfterMs)
  set(news)
}

function close(): void {
  leave?.()
  leave = null
}

function rest(): void {
  clearTimeout(hideTimer)
  close()
  set({ state: 'paused' })
}

function onVisibility(): void {
  clearTimeout(hideTimer)
  if (document.visibilityState === 'visible') return open()
  hideTimer = setTimeout(rest, closeAfterHiddenMs)
}

/** The page may have been hidden for hours, and the stream only updates the lists. */
function wakeUp(): void {
  open()
  void queryClient.invalidateQueries()
}

/**
 * Keeps the stream of this cluster open while the tab is visible; null without a sign-in. Used once, by the shell.
 *
 * @param user Whose permissions decide what is in the stream.
 */
export function useLiveStream(of: string | null, user: string | null): void {
  useEffect(() => {
    if (of === null || user === null) return
    cluster = of
    account = user
    open()
    document.addEventListener('visibilitychange', onVisibility)
    const stopFollowing = onBackForwardCache({ left: rest, back: wakeUp })
    return () => {
      stopFollowing()
      document.removeEventListener('visibilitychange', onVisibility)
      clearTimeout(hideTimer)
      close()
      cluster = null
      set({ state: 'idle' })
    }
  }, [of, user])
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

/** A request has failed without a connection, and the connection is back. */
export function useHasReconnected(failed: boolean): boolean {
  const { state: now } = useStreamState()
  const [wasLost, setWasLost] = useState(false)
  const isLost = failed && (wasLost || now === 'lost')
  if (isLost !== wasLost) setWasLost(isLost)
  return isLost && now === 'open'
}

export const useStreamState = (): StreamState => useSyncExternalStore(subscribe, () => state)
