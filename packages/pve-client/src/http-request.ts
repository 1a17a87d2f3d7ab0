import { Readable } from 'node:stream'
import { getHeapStatistics } from 'node:v8'
import { gunzipSync } from 'node:zlib'
import { type Dispatcher, errors } from 'undici'
import { ConnectFailure } from './connector.ts'
import type { PveErrorKind } from './errors.ts'

/** Timeouts in milliseconds. */
export type Timeouts = {
  /** Covers the TCP and TLS handshakes together, and is checked about once a second. */
  connectMs: number
  /**
   * The wait for the status line. PVE's internal proxy gives up after 30 s and responds with 596, which is worth
   * waiting for.
   */
  headersMs: number
  /** The wait between two chunks of the body. */
  bodyMs: number
  /** Covers the whole call, including retries. */
  totalMs: number
  /** An endpoint that takes this long for a fast call counts as failing, whatever the caller's own timeout. */
  silenceMs: number
}

export const defaultTimeouts: Timeouts = {
  connectMs: 4_000,
  headersMs: 35_000,
  bodyMs: 15_000,
  totalMs: 60_000,
  silenceMs: 5_000,
}

/** The default size limit of a reply. Parsed, a reply takes several times as much memory. */
export const maxReplyBytes = 2 * 1024 * 1024
/** A storage's list takes several times its size in memory, so its limit follows the heap's. */
export const maxListBytes = Math.floor(getHeapStatistics().heap_size_limit / 20)

/** Replies above this size are read, parsed and processed one at a time, because many at once would fill the memory. */
const largeBytes = 256 * 1024
let turn: Promise<void> = Promise.resolve()

/** Waits until this large reply may be processed. The next one follows once all immediate processing is done. */
async function takeTurn(): Promise<void> {
  const before = turn
  const { promise, resolve } = Promise.withResolvers<void>()
  turn = promise
  await before
  setImmediate(resolve)
}

/** An encoded HTTP request. */
export type WireRequest = {
  method: 'GET' | 'POST' | 'PUT' | 'DELETE'
  /** Path and query, encoded. */
  target: string
  headers: Record<string, string>
  /** A stream is forwarded as it arrives, however long that takes; only the response has a timeout. */
  body: string | Readable | null
}

export type WireReply = { status: number; reason: string; contentType: string; body: string }

/** An HTTP request that got no complete response. `sent` is false if none of it can have reached the server. */
export class HttpRequestFailure extends Error {
  readonly kind: PveErrorKind
  readonly sent: boolean
  readonly seenFingerprint: string | null
  /**
   * Set if the request is still running after its caller gave up. Resolves with the late response, or null if the
   * connection was closed.
   */
  readonly later: Promise<WireReply | null> | null
  constructor(
    kind: PveErrorKind,
    message: string,
    options: {
      sent: boolean
      seenFingerprint?: string | null
      cause?: unknown
      later?: Promise<WireReply | null>
    },
  ) {
    super(message, { cause: options.cause })
    this.kind = kind
    this.sent = options.sent
    this.seenFingerprint = options.seenFingerprint ?? null
    this.later = options.later ?? null
  }
}

type ExchangeOptions = {
  origin: string
  signal: AbortSignal | undefined
  /** The total time left, including the wait for a free connection. */
  remainingMs: number
  /** The timeout from the first byte sent (for a stream, the last) to the last byte received. */
  answerMs: number
  maxBytes: number
}

/**
 * Sends one HTTP request. Returns a reply of any status or throws HttpRequestFailure, after `remainingMs` at the latest. A
 * request that was already sent is not aborted: the node is still working on it, and its response shows that the node
 * is free again.
 */
export async function sendHttpRequest(
  agent: Dispatcher,
  request: WireRequest,
  options: ExchangeOptions,
): Promise<WireReply> {
  const { signal, remainingMs, answerMs } = options
  const stream = request.body instanceof Readable ? request.body : null
  const left = Promise.withResolvers<'late' | 'aborted'>()
  const leave = () => left.resolve('late')
  const abort = () => left.resolve('aborted')
  const total = stream ? null : setTimeout(leave, Math.max(1, remainingMs))
  let answer: NodeJS.Timeout | null = null
  const awaitAnswer = () => (answer = setTimeout(leave, answerMs))
  const cut = new AbortController()
  let sent = false
  const onSending = () => {
    sent = true
    if (stream) stream.once('end', awaitAnswer)
    else awaitAnswer()
  }
  if (signal?.aborted) abort()
  signal?.addEventListener('abort', abort, { once: true })
  const reply = carryOut(agent, request, { ...options, signal: cut.signal, onSending })
  try {
    const first = await Promise.race([reply, left.promise])
    if (typeof first !== 'string') return first
    const goesOn = sent && !stream
    if (!goesOn) cut.abort()
    const later = reply.catch(() => null)
    const kind = first === 'late' ? 'timeout' : 'aborted'
    const message = first === 'late' ? 'no complete answer within the time limit' : 'the call was aborted'
    throw new HttpRequestFailure(kind, message, { sent, ...(goesOn ? { later } : {}) })
  } catch (failure) {
    throw toExchangeFailure(failure)
  } finally {
    signal?.removeEventListener('abort', abort)
    stream?.off('end', awaitAnswer)
    if (total) clearTimeout(total)
    if (answer) clearTimeout(answer)
  }
}

type Carried = Pick<ExchangeOptions, 'origin' | 'maxBytes'> & { signal: AbortSignal; onSending: () => void }

async function carryOut(
  agent: Dispatcher,
  request: WireRequest,
  { origin, maxBytes, signal, onSending }: Carried,
): Promise<WireReply> {
  const { statusCode, statusText, headers, body } = await noticing(agent).request({
    opaque: onSending,
    origin,
    signal,
    path: request.target,
    method: request.method,
    headers: request.headers,
    body: request.body,
    // Disables undici's timeout in favour of the caller's.
    ...(request.body instanceof Readable ? {} : { headersTimeout: 0 }),
  })
  const contentType = headers['content-type']
  return {
    status: statusCode,
    reason: statusText,
    contentType: typeof contentType === 'string' ? contentType : '',
    body: await readBody(body, maxBytes, headers['content-encoding'] === 'gzip'),
  }
}

/**
 * Reports when a request leaves the queue and is sent, because the response timeout starts then. The request's `opaque`
 * is the function to call.
 */
const noticeSending: Dispatcher.DispatcherComposeInterceptor = (dispatch) => (options, handler) =>
  dispatch(options, {
    onRequestStart(controller, context) {
      if ('opaque' in options && typeof options.opaque === 'function') options.opaque()
      handler.onRequestStart?.(controller, context)
    },
    onResponseStart: (...args) => handler.onResponseStart?.(...args),
    onResponseData: (...args) => handler.onResponseData?.(...args),
    onResponseEnd: (...args) => handler.onResponseEnd?.(...args),
    onResponseError: (...args) => handler.onResponseError?.(...args),
  })

const noticingAgents = new WeakMap<Dispatcher, Dispatcher>()

function noticing(agent: Dispatcher): Dispatcher {
  return noticingAgents.getOrInsertComputed(agent, () => agent.compose(noticeSending))
}

export async function readBody(body: Readable, maxBytes: number, isGzip: boolean): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  // Most replies are one small chunk, for which an async iterator costs several times as much as these events.
  await new Promise((resolve, reject) => {
    if (body.errored) return reject(body.errored)
    body.on('error', reject).on('end', resolve)
    body.on('data', (chunk: Buffer) => {
      bytes += chunk.length
      // This closes the connection too.
      if (bytes > maxBytes) body.destroy(tooLarge(maxBytes))
      else chunks.push(chunk)
    })
  })
  if (isGzip || bytes > largeBytes) await takeTurn()
  const whole = Buffer.concat(chunks, bytes)
  return (isGzip ? unpack(whole, maxBytes) : whole).toString('utf8')
}

const tooLarge = (maxBytes: number) =>
  new HttpRequestFailure('too-large', `the reply is longer than ${maxBytes} bytes`, { sent: true })

/** PVE compresses the journal even if the request does not allow it. */
function unpack(packed: Buffer, maxBytes: number): Buffer {
  try {
    return gunzipSync(packed, { maxOutputLength: maxBytes })
  } catch (cause) {
    if (cause instanceof RangeError) throw tooLarge(maxBytes)
    throw new HttpRequestFailure('bad-reply', 'the compressed response is corrupt', { sent: true, cause })
  }
}

function toExchangeFailure(failure: unknown): HttpRequestFailure {
  if (failure instanceof HttpRequestFailure) return failure
  if (failure instanceof ConnectFailure) {
    return new HttpRequestFailure(failure.kind, failure.message, {
      sent: false,
      seenFingerprint: failure.seenFingerprint,
    })
  }
  const code = failure instanceof Error && 'code' in failure && typeof failure.code === 'string' ? failure.code : ''
  const message = failure instanceof Error ? failure.message : String(failure)
  if (code === 'UND_ERR_HEADERS_TIMEOUT' || code === 'UND_ERR_BODY_TIMEOUT') {
    return new HttpRequestFailure('timeout', 'no answer within the time limit', { sent: true, cause: failure })
  }
  if (failure instanceof errors.HTTPParserError || code === 'UND_ERR_HEADERS_OVERFLOW') {
    return new HttpRequestFailure('bad-reply', 'the response is not HTTP', { sent: true, cause: failure })
  }
  return new HttpRequestFailure('reset', `the connection ended without an answer (${code || message})`, {
    sent: true,
    cause: failure,
  })
}
