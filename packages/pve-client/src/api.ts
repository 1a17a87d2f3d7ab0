import type { WebSocket } from 'undici'
import { authHeaders, authSecrets, type PveAuth } from './auth.ts'
import {
  type CallArgs,
  type CallName,
  type CallReply,
  callDefinitions,
  type CallDefinition,
  type HttpMethod,
} from '@steward/pve-format/api'
import { PveError } from './errors.ts'
import { encodeForm, fillPath, type ParamValue, pathParams } from './form.ts'
import { maxListBytes } from './http-request.ts'
import { type ParamTable, splitArgs } from './params.ts'
import { parseReplyData, parseReplyEnvelope } from './reply.ts'
import type { PveTransport } from './transport.ts'
import type { TransportReply, TransportRequest } from './transport-request.ts'

export type CallOptions = {
  signal?: AbortSignal | undefined
  /** Sends the call to this endpoint only, without failover. */
  via?: string | undefined
  /**
   * Timeout for the whole call. Below 4000, a rejected ticket looks like a timeout, because PVE delays each 401 by 3 s.
   */
  timeoutMs?: number | undefined
  /** Timeout for each attempt, counted from when it is sent. After it, another node is tried if possible. */
  answerMs?: number | undefined
  /** Sends the call even if the endpoint is paused after failures, to find out whether it has recovered. */
  evenIfPaused?: boolean | undefined
  /** Marks a write as safe to retry if no response arrived, because it has no lasting effect. */
  repeatable?: boolean | undefined
  /**
   * Called for each row of a list as soon as it is parsed; its result replaces the row. Returning an earlier object
   * with the same content lets a long list use hardly any memory.
   */
  keepRow?: ((row: unknown) => unknown) | undefined
}

export type PveReply<T> = {
  data: T
  /** Name of the endpoint that answered. */
  via: string
  ms: number
  /** Total number of rows, for paged lists. */
  total?: number
  /** Pending network configuration as a diff, for nodeNetwork. */
  changes?: string
}

/** A call that is not in the call table. Its parameters are not validated, and its reply is untyped. */
export type RawCall = { method: HttpMethod; path: string; args?: Readonly<Record<string, ParamValue>> }

export type PveApi = {
  /**
   * Makes a call from the table and checks the reply against its schema.
   *
   * @throws PveError
   */
  call<N extends CallName>(name: N, args?: CallArgs<N>, options?: CallOptions): Promise<PveReply<CallReply<N>>>
  /** Opens the websocket of a console on the endpoint `via` that issued it, as the same user or token. */
  socket(via: string, path: string, query: Readonly<Record<string, string>>): WebSocket
  /**
   * Makes any other call. Names in braces in `path` are replaced from `args`, and the rest is sent. @throws PveError
   */
  callRaw(raw: RawCall, options?: CallOptions): Promise<PveReply<unknown>>
}

type Prepared = { request: TransportRequest; secrets: string[] }

/**
 * Creates an API client for one user or token. `auth` may be a function, so that a renewed ticket is used from the next
 * call on.
 */
export function createApi(transport: PveTransport, auth: PveAuth | (() => PveAuth)): PveApi {
  const identity = typeof auth === 'function' ? auth : () => auth

  const send = async ({ request, secrets }: Prepared, keepRow?: CallOptions['keepRow']) => {
    const reply = await transport.send(request)
    return { reply, envelope: parseReplyEnvelope(reply, { request, secrets }, keepRow) }
  }

  return {
    socket: (via, path, query) =>
      transport.socket(
        via,
        `/api2/json${path}?${new URLSearchParams(query).toString()}`,
        authHeaders(identity(), 'GET'),
      ),
    async call(name, args, options) {
      const definition = callDefinitions[name]
      const prepared = prepare(name, definition, args ?? {}, { identity: identity(), ...options })
      const { reply, envelope } = await send(prepared, options?.keepRow)
      return toReply(parseReplyData(definition.reply, envelope.data, reply, prepared), reply, envelope)
    },
    async callRaw({ method, path, args = {} }, options) {
      const names = new Set(pathParams(path))
      const params: ParamTable = Object.fromEntries(
        Object.keys(args).flatMap((key) => (names.has(key) ? [] : [[key, 'raw']])),
      )
      const prepared = prepare(`${method} ${path}`, { method, path, params }, args, {
        identity: identity(),
        ...options,
      })
      const { reply, envelope } = await send(prepared)
      return toReply(envelope.data, reply, envelope)
    },
  }
}

function toReply<T>(data: T, { via, ms }: TransportReply, envelope: { total?: number; changes?: string }): PveReply<T> {
  const { total, changes } = envelope
  return { data, via, ms, ...(total !== undefined && { total }), ...(changes !== undefined && { changes }) }
}

type Prepare = CallOptions & { identity: PveAuth }
type Described = Pick<CallDefinition, 'method' | 'path' | 'slow' | 'maxBytes'> & { params: ParamTable }

function prepare(
  call: string,
  definition: Described,
  args: Readonly<Record<string, ParamValue>>,
  { identity, via, signal, timeoutMs, answerMs, evenIfPaused, repeatable = false }: Prepare,
): Prepared {
  const { method, path: template, params, slow = false, maxBytes } = definition
  try {
    const { inPath, sent, secrets } = splitArgs(template, params, args)
    const path = fillPath(template, inPath)
    const form = encodeForm(sent)
    // PVE refuses a body for GET and DELETE, and an empty body with a JSON content type, so the form type is only set
    // with a form (PVE::APIServer::AnyEvent).
    const inBody = method === 'POST' || method === 'PUT'
    return {
      secrets: [...secrets, ...authSecrets(identity)],
      request: {
        call,
        path,
        method,
        target: `/api2/json${path}${!inBody && form !== '' ? `?${form}` : ''}`,
        headers: {
          accept: 'application/json',
          ...(inBody && form !== '' && { 'content-type': 'application/x-www-form-urlencoded' }),
          ...authHeaders(identity, method),
        },
        body: inBody ? form : null,
        reading: method === 'GET' || repeatable,
        // Wake-on-LAN is sent by the node that is asked, so it must not wait for the node that is off.
        node: path.endsWith('/wakeonlan') ? null : (/^\/nodes\/([^/]+)/.exec(path)?.[1] ?? null),
        slow,
        maxBytes: maxBytes === 'by-heap' ? maxListBytes : maxBytes,
        via,
        signal,
        timeoutMs,
        answerMs,
        evenIfPaused,
      },
    }
  } catch (failure) {
    if (!(failure instanceof TypeError)) throw failure
    throw new PveError({ kind: 'bad-request', reason: failure.message, call, path: template })
  }
}
