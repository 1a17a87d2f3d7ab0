import {
  boardKeyHeader,
  backgroundRequestMarker,
  type ErrorBody,
  type ErrorCode,
  isRouteName,
  type RouteName,
  routes,
  userRequestMarker,
} from '@steward/contracts'
import type { CallArgs, Reply } from '@steward/contracts/schemas'
import { basePath } from './base-path.ts'

/** Every failure of a call: an error reported by the server, no reply, or a reply that cannot be read. */
export class ApiError extends Error {
  override name = 'ApiError'
  readonly code: ErrorCode | 'steward-away'
  readonly body: ErrorBody | null
  readonly call: string
  constructor(code: ErrorCode | 'steward-away', call: string, body: ErrorBody | null = null) {
    super(body?.message ?? code)
    this.code = code
    this.call = call
    this.body = body
  }
}

/**
 * Recognises Steward's own error body by its shape. Checking against the table of all codes would enlarge the initial
 * bundle.
 */
const isFromSteward = (body: Partial<ErrorBody> | null): body is ErrorBody =>
  typeof body?.code === 'string' && typeof body.requestId === 'string'

export function toApiError(error: unknown): ApiError {
  return error instanceof ApiError ? error : new ApiError('internal', error instanceof Error ? error.message : '')
}

/** Reads that were refused for lack of a sign-in, by path. They are not retried until a sign-in may have happened. */
const refusedReads = new Map<string, ApiError>()
/** Counts sign-ins, so that a refusal that was in flight during one is not applied to the new session. */
let signIns = 0
export function forgetRefusedReads(): void {
  signIns += 1
  refusedReads.clear()
}

let signedOut: (() => void) | null = null
/** Called when the server reports the end of the session. Set once by the router. */
export function onSignedOut(handler: (() => void) | null): void {
  signedOut = handler
}

let loadReasons: (() => Promise<unknown>) | null = null
/** Sets the loader for the strings of error reasons, which the first page starts without. Set once by the router. */
export function setReasonStringsLoader(load: () => Promise<unknown>): void {
  loadReasons = load
}

async function readError(response: Response, call: string): Promise<ApiError> {
  let body: Partial<ErrorBody> | null = null
  try {
    body = await response.json()
  } catch {
    // The body is not Steward's: a proxy's error page, or a truncated response.
  }
  if (!isFromSteward(body)) return new ApiError(response.status >= 500 ? 'steward-away' : 'internal', call)
  // If the strings cannot be loaded, the error is shown by its code.
  if (body.reason) await loadReasons?.().catch(() => null)
  return new ApiError(body.code, call, body)
}

/** Whether the user has touched the page since the last request. Requests of an idle page keep no session alive. */
let used = true
if (typeof addEventListener === 'function')
  for (const event of ['pointerdown', 'keydown', 'wheel', 'touchstart'])
    addEventListener(event, () => (used = true), { capture: true, passive: true })

let boardKey: string | null = null
/** Turns this page into an embedded board: it sends the board's key, but no cookies. */
export function setEmbedKey(key: string): void {
  boardKey = key
}

type Request = {
  method: string
  path: string
  body?: unknown
  /** Sent unchanged instead of a body. */
  file?: Blob
  headers?: Record<string, string>
  signal?: AbortSignal | undefined
}

/** The only place that calls the server. Browsers let other sites send this header only after a preflight request. */
export async function sendApiRequest<T>({ method, path, body, file, headers: own, signal }: Request): Promise<T> {
  const refused = method === 'GET' && refusedReads.get(path)
  if (refused) throw refused
  const call = `${method} ${path}`
  const before = signIns
  const headers: Record<string, string> = { ...own, 'x-steward': used ? userRequestMarker : backgroundRequestMarker }
  used = false
  if (body !== undefined) headers['content-type'] = 'application/json'
  if (file) headers['content-type'] = 'application/octet-stream'
  if (boardKey !== null) headers[boardKeyHeader] = boardKey
  let response: Response
  try {
    // oxlint-disable-next-line no-restricted-globals -- this is api/client.ts
    response = await fetch(`${basePath}${path}`, {
      method,
      headers,
      credentials: boardKey === null ? 'same-origin' : 'omit',
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(file ? { body: file } : {}),
      ...(signal ? { signal } : {}),
    })
  } catch (error) {
    if (signal?.aborted) throw error
    throw new ApiError('steward-away', call)
  }
  if (!response.ok) {
    const error = await readError(response, call)
    if (error.code === 'signed-out' && signedOut) {
      if (method === 'GET' && signIns === before) refusedReads.set(path, error)
      signedOut()
    }
    throw error
  }
  if (method === 'POST' && /^\/api\/(session|setup)\//.test(path)) forgetRefusedReads()
  return response.json()
}

/** Sends the file of an announced upload. Resolves when PVE has received all of it. */
export async function sendFile(cluster: string, upload: string, file: Blob, signal: AbortSignal): Promise<void> {
  const { method, path } = routes.sendFile
  await sendApiRequest({ method, path: buildPath(path, { cluster, upload }), file, signal })
}

type Loose = { params?: Record<string, unknown>; query?: Record<string, unknown>; body?: unknown }

export function buildPath(template: string, params: Record<string, unknown> = {}, query: Record<string, unknown> = {}) {
  const path = template.replace(/[:{](\w+)\}?/g, (_all, name: string) => encodeURIComponent(String(params[name])))
  const given = Object.entries(query).filter(([, value]) => value !== undefined)
  if (given.length === 0) return path
  return `${path}?${new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString()}`
}

export function request<N extends RouteName>(name: N, args: Loose = {}, signal?: AbortSignal): Promise<Reply<N>> {
  const { method, path } = routes[name]
  return sendApiRequest({ method, path: buildPath(path, args.params, args.query), body: args.body, signal })
}

type Caller<N extends RouteName> =
  {} extends CallArgs<N>
    ? (args?: CallArgs<N>, signal?: AbortSignal) => Promise<Reply<N>>
    : (args: CallArgs<N>, signal?: AbortSignal) => Promise<Reply<N>>
type Api = { readonly [N in RouteName]: Caller<N> }

const callers = Object.keys(routes)
  .filter(isRouteName)
  .map((name) => ({ [name]: (args: Loose = {}, signal?: AbortSignal) => request(name, args, signal) }))

// The board's browsers lack Object.fromEntries. This overload is untyped; the keys are those of `routes`.
export const api: Api = Object.assign({}, ...callers)
