import { subscribe } from 'node:diagnostics_channel'
import { Socket } from 'node:net'

// Node and undici report each request and connection on these channels, so the code under test needs no hooks.

/** Requests and connections of this process that have not ended, with the time of their start. */
const pending = new Map<unknown, number>()
let started = 0
let onEnd: (() => void) | null = null

function begin(io: unknown) {
  started += 1
  pending.set(io, performance.now())
}

function end(io: unknown) {
  if (pending.delete(io)) onEnd?.()
}

const field = (message: unknown, name: string): unknown => Reflect.get(Object(message), name)

subscribe('undici:request:create', (message) => begin(field(message, 'request')))
subscribe('undici:request:trailers', (message) => end(field(message, 'request')))
subscribe('undici:request:error', (message) => end(field(message, 'request')))
// SSH, MQTT and mail use one connection for each exchange.
subscribe('net.client.socket', (message) => {
  const socket = field(message, 'socket')
  if (!(socket instanceof Socket)) return
  begin(socket)
  socket.once('close', () => end(socket))
})
// HTTP connections stay open between requests, which are followed one by one.
subscribe('undici:client:connected', (message) => end(field(message, 'socket')))

/** How many requests and connections were started so far. */
export const ioCount = (): number => started

/** When the newest pending request or connection was started; null if there is none. */
export const newestIoAt = (): number | null => (pending.size === 0 ? null : Math.max(...pending.values()))

/** Resolves when a request or connection ends, or after `ms`. */
export function nextIoEnd(ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(finish, ms)
    function finish() {
      clearTimeout(timer)
      resolve()
    }
    onEnd = finish
  })
}
