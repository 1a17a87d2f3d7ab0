import type { LiveMessage } from '@steward/contracts'
import { serverNow } from './clock.ts'

/** `refused`: the server no longer accepts the session, or has too many streams. */
export type StreamEvent =
  | { state: 'connecting' | 'open' }
  | { state: 'lost'; since: number; refused: boolean }
  | { message: LiveMessage }

type Hello = Extract<LiveMessage, { type: 'hello' }>
/**
 * A message between tabs. A new tab asks, by its id, for what it has missed; the others ask whether the tab with the
 * stream is alive.
 */
type Note = { ask: string | null } | { news: readonly StreamEvent[]; to: string | null }

const reopenAfterMs = 3000
const askEveryMs = 2000
/** Unanswered pings before another tab takes over the stream. A busy tab answers late, and a frozen one never. */
const toleratedSilences = 2

/**
 * Subscribes to a live stream that all tabs share, and returns the unsubscribe function. Browsers allow six connections
 * to a server over HTTP/1.1, so a stream per tab would block the seventh tab. One tab holds the stream and relays its
 * messages. A lock decides which one, and passes to the next tab when that one is closed.
 *
 * @param name Identical for all tabs that may receive the same data.
 */
export function joinSharedStream(address: string, name: string, hear: (news: StreamEvent) => void): () => void {
  // Only pages over TLS, or from this machine, have locks. Elsewhere each tab has a stream of its own.
  if (!globalThis.navigator?.locks) return openStream(address, hear).close
  const own = crypto.randomUUID()
  const channel = new BroadcastChannel(name)
  const say = (note: Note) => channel.postMessage(note)
  let turn = new AbortController()
  let held: Stream | null = null
  let silences = 0

  async function queue(steal: boolean) {
    const { signal } = (turn = new AbortController())
    const mine: { stream?: Stream } = {}
    const hold = () => {
      if (signal.aborted) return
      held = mine.stream = openStream(address, (news) => {
        hear(news)
        say({ news: [news], to: null })
      })
      return new Promise<void>((done) => signal.addEventListener('abort', () => done()))
    }
    await navigator.locks.request(name, steal ? { steal } : { signal }, hold).catch(() => undefined)
    if (!mine.stream) return
    mine.stream.close()
    held = null
    // Another tab has taken over, because this one did not respond.
    if (!signal.aborted) void queue(false)
  }

  channel.addEventListener('message', ({ data }: MessageEvent<Note>) => {
    if ('ask' in data) {
      if (held) say({ news: data.ask === null ? [] : held.soFar(), to: data.ask })
      return
    }
    silences = 0
    if (data.to === null || data.to === own) data.news.forEach(hear)
  })
  const timer = setInterval(() => {
    if (held) return
    // Count unanswered pings rather than seconds, so that no tab seems late after the computer has slept.
    if (silences > toleratedSilences) {
      silences = 0
      turn.abort()
      void queue(true)
      return
    }
    silences += 1
    say({ ask: null })
  }, askEveryMs)
  void queue(false)
  say({ ask: own })
  return () => {
    clearInterval(timer)
    turn.abort()
    held?.close()
    channel.close()
  }
}

type Stream = {
  /** The messages that bring a new tab up to date: the state, and the newest version of each list. */
  soFar: () => StreamEvent[]
  close: () => void
}

function openStream(address: string, onEvent: (news: StreamEvent) => void): Stream {
  let state: StreamEvent = { state: 'connecting' }
  let hello: Hello | null = null
  let source: EventSource
  let timer: ReturnType<typeof setTimeout> | undefined
  const change = (next: StreamEvent) => onEvent((state = next))
  const open = () => {
    source = new EventSource(address)
    source.addEventListener('open', () => change({ state: 'open' }))
    source.addEventListener('message', ({ data }: MessageEvent<string>) => {
      const message: LiveMessage = JSON.parse(data)
      if (message.type === 'hello') hello = message
      else if (message.type === 'read' && hello) hello = { ...hello, readAt: message.readAt }
      else if (message.type === 'patch' && hello)
        hello = { ...hello, versions: { ...hello.versions, [message.collection]: message.patch.version } }
      onEvent({ message })
    })
    source.addEventListener('error', () => {
      // A refusal closes the stream for good: browsers only reconnect after a lost connection.
      const refused = source.readyState === EventSource.CLOSED
      if (refused) timer = setTimeout(open, reopenAfterMs)
      change({ state: 'lost', since: 'since' in state ? state.since : serverNow(), refused })
    })
  }
  open()
  return {
    soFar: () => (hello ? [state, { message: { ...hello, now: serverNow() } }] : [state]),
    close: () => {
      clearTimeout(timer)
      source.close()
    },
  }
}
