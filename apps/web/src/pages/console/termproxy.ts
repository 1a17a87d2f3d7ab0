/** Why a connection ended. Null: the program in the terminal has exited. */
export type DisconnectReason = 'refused' | 'unreachable' | 'lost' | 'session' | 'limit' | null

type Events = { ready(): void; output(data: Uint8Array): void; ended(why: DisconnectReason): void }
export type Termproxy = {
  send(data: Uint8Array): void
  resize(columns: number, rows: number): void
  /** Closes the connection and reports it as ended. */
  end(): void
  /** Closes it without any further event. */
  close(): void
}

/** PVE and reverse proxies close idle connections. */
const pingMs = 25_000
/** pveproxy refuses frames above 128 KiB. */
const frameBytes = 16 * 1024
const greeting = 'OK'
const encoder = new TextEncoder()

/** One message of input. Its header is sent only once, because termproxy loses a header that its buffer splits. */
export function inputFrames(data: Uint8Array): Uint8Array<ArrayBuffer>[] {
  const head = encoder.encode(`0:${data.length}:`)
  const all = new Uint8Array(head.length + data.length)
  all.set(head)
  all.set(data, head.length)
  return Array.from({ length: Math.ceil(all.length / frameBytes) }, (_, index) =>
    all.subarray(index * frameBytes, (index + 1) * frameBytes),
  )
}

/** The codes are those of the server's pass-through/consoles.ts. */
export function disconnectReasonOf(code: number, reached: 'nothing' | 'server' | 'terminal'): DisconnectReason {
  if (reached === 'nothing') return 'unreachable'
  if (code === 1001) return 'session'
  if (code === 1013) return 'limit'
  if (reached === 'server') return 'refused'
  // The server closes properly whenever PVE does, so only the way to Steward can end without a closing frame.
  return code === 1006 ? 'lost' : null
}

/** The client's side of PVE's termproxy, after the login that the server sends; see docs/dev/pve-behaviour.md §15.1. */
export function connectTermproxy(address: string, events: Events): Termproxy {
  const socket = new WebSocket(address)
  socket.binaryType = 'arraybuffer'
  const listening = new AbortController()
  const { signal } = listening
  let reached: 'nothing' | 'server' | 'terminal' = 'nothing'
  let skipped = 0
  const send = (frame: Uint8Array<ArrayBuffer>) => {
    if (reached === 'terminal' && socket.readyState === socket.OPEN) socket.send(frame)
  }
  const ping = setInterval(() => send(encoder.encode('2')), pingMs)
  const close = () => {
    clearInterval(ping)
    listening.abort()
    socket.close()
  }
  const receive = ({ data }: MessageEvent<ArrayBuffer>) => {
    const skip = Math.min(greeting.length - skipped, data.byteLength)
    skipped += skip
    if (skip > 0 && skipped === greeting.length) {
      reached = 'terminal'
      events.ready()
    }
    events.output(new Uint8Array(data, skip))
  }
  const end = (why: DisconnectReason) => {
    if (signal.aborted) return
    close()
    events.ended(why)
  }
  socket.addEventListener('open', () => (reached = 'server'), { signal })
  socket.addEventListener('message', receive, { signal })
  socket.addEventListener('close', ({ code }) => end(disconnectReasonOf(code, reached)), { signal })
  return {
    send(data) {
      for (const frame of inputFrames(data)) send(frame)
    },
    resize: (columns, rows) => send(encoder.encode(`1:${columns}:${rows}:`)),
    end: () => end(null),
    close,
  }
}
