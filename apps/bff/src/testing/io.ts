import { subscribe } from 'node:diagnostics_channel'
import { Agent, ClientRequest } from 'node:http'
import { Socket } from 'node:net'

// Node and undici report each request and connection on these channels, so the code under test needs no hooks.

/** Requests and connections of this process that have not ended. */
const pending = new Set<unknown>()
const sockets = new Set<Socket>()
const ignored = new WeakSet<Socket>()
const waiting = new Set<() => void>()
let started = 0

function begin(io: unknown) {
  started += 1
  pending.add(io)
}

function end(io: unknown) {
  if (pending.delete(io) && pending.size === 0) for (const wake of waiting) wake()
}

const field = (message: unknown, name: string): unknown => Reflect.get(Object(message), name)

subscribe('undici:request:create', (message) => {
  const request = field(message, 'request')
  // A console stays open while nothing happens.
  if (!field(request, 'upgrade')) begin(request)
})
subscribe('undici:request:trailers', (message) => end(field(message, 'request')))
subscribe('undici:request:error', (message) => end(field(message, 'request')))
// SSH, MQTT and mail use one connection for each exchange.
subscribe('net.client.socket', (message) => {
  const socket = field(message, 'socket')
  if (!(socket instanceof Socket) || ignored.has(socket)) return
  begin(socket)
  sockets.add(socket)
  socket.once('close', () => {
    sockets.delete(socket)
    end(socket)
  })
})
// HTTP connections stay open between requests, which are followed one by one.
subscribe('undici:client:connected', (message) => end(field(message, 'socket')))
subscribe('http.client.request.created', (message) => {
  const request = field(message, 'request')
  if (!(request instanceof ClientRequest) || field(request, 'agent') === untrackedAgent) return
  begin(request)
  request.once('socket', end).once('close', () => end(request))
})

/** Requests through this agent do not count. */
export const untrackedAgent = new Agent({ keepAlive: true })
untrackedAgent.createConnection = ({ port }) => {
  const socket = new Socket()
  ignored.add(socket)
  return socket.setNoDelay().connect(Number(port), '127.0.0.1')
}

/** How many requests and connections were started so far. */
export const ioCount = (): number => started

export const hasPendingIo = (): boolean => pending.size > 0

/** A value that changes whenever a request or connection begins, ends or receives something. */
export const ioProgress = (): string =>
  `${started} ${pending.size} ${[...sockets].reduce((sum, { bytesRead }) => sum + bytesRead, 0)}`

/** Resolves when the last request or connection ends, or after `ms`. */
export function allIoEnded(ms: number): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(finish, ms)
    function finish() {
      clearTimeout(timer)
      waiting.delete(finish)
      resolve()
    }
    waiting.add(finish)
  })
}
