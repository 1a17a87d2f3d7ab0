import { type Agent, type Dispatcher, WebSocket } from 'undici'
import { type CircuitBreaker, type BreakerState, createCircuitBreaker } from './breaker.ts'
import { type AddressFilter, createHttpAgent } from './connector.ts'
import { urlAuthority, checkEndpoint, type PveEndpoint } from './endpoint.ts'
import { PveError, type PveErrorKind } from './errors.ts'
import { classifyNodeResponse, isEndpointUnhealthy, mayFailOver, buildProbeRequest } from './failover.ts'
import {
  defaultTimeouts,
  sendHttpRequest,
  HttpRequestFailure,
  maxReplyBytes,
  type Timeouts,
  type WireRequest,
} from './http-request.ts'
import { createNodeGate, NodeUnresponsiveError, type GatePermit } from './node-gate.ts'
import type { TransportReply, TransportRequest } from './transport-request.ts'

/** A record of one HTTP request, for statistics. Contains no parameters or secrets. */
export type RequestRecord = {
  /** Milliseconds of the transport's clock when it was sent. */
  at: number
  via: string
  method: WireRequest['method']
  call: string
  /** A label that the caller chose for the request. */
  purpose: string | null
  status: number | null
  /** Connection failure; null if there was a status. */
  error: PveErrorKind | null
  ms: number
}

export type EndpointHealth = {
  name: string
  host: string
  port: number
  /** `paused`: the endpoint is not used until `pausedUntil`. `trial`: the first request after a pause is in flight. */
  state: BreakerState
  pausedUntil: number | null
  lastError: { kind: PveErrorKind; reason: string; at: number; seenFingerprint: string | null } | null
  lastAnswerAt: number | null
  /** Duration of the last answered request, null before the first. */
  roundTripMs: number | null
}

export type PveTransport = {
  /** Replaces the endpoints. Connections are kept if host, port and fingerprint are the same. @throws TypeError */
  update(endpoints: readonly PveEndpoint[]): void
  endpoints(): readonly PveEndpoint[]
  /** Endpoints that are only used when requested by name. */
  aside(): readonly PveEndpoint[]
  /** The connection state of each endpoint that is not set aside. */
  health(): readonly EndpointHealth[]
  /** Sends one request, failing over between endpoints; any HTTP status is a reply. @throws PveError */
  send(request: TransportRequest): Promise<TransportReply>
  /**
   * When the hung call that blocks further requests to this node started, in milliseconds; null if the node may be
   * called.
   */
  silentSince(node: string): number | null
  /** Allows calls to a node again when there is other evidence that it no longer hangs. See `NodeGate`. */
  reopen(node: string, evenUnanswered: boolean): void
  /** A websocket to one endpoint, over TLS with the pinned certificate. `target` is the path with its query. */
  socket(via: string, target: string, headers: Readonly<Record<string, string>>): WebSocket
  /** Sends a request to one endpoint and returns the response as it arrives, for downloads of any size. */
  stream(via: string, request: WireRequest, signal: AbortSignal): Promise<Dispatcher.ResponseData>
  now(): number
  /** Closes all connections; active requests fail. */
  close(): Promise<void>
}

export type TransportOptions = {
  endpoints: readonly PveEndpoint[]
  /** The wall clock in milliseconds, for times that are reported. */
  now?: () => number
  /** A monotonic clock in milliseconds, used for pausing endpoints. Defaults to `now`, or else the process's own. */
  monotonic?: () => number
  onRequest?: (record: RequestRecord) => void
  timeouts?: Partial<Timeouts>
  /** Checks each address after name resolution, before a connection is made. Default: all are allowed. */
  isAllowedAddress?: AddressFilter
  /** Whether an endpoint is on the side of a split that cannot write, and so is the last choice for cluster-wide calls. */
  lacksQuorum?: (name: string) => boolean
  /** The size limit for calls that do not set their own; 2 MiB by default. */
  maxReplyBytes?: number
}

type Member = {
  key: string
  endpoint: PveEndpoint
  /**
   * The endpoint's name before the cluster reported its node names, kept so that consoles issued earlier can still be
   * opened.
   */
  formerName: string | null
  agent: Agent
  breaker: CircuitBreaker
  lastError: EndpointHealth['lastError']
  lastAnswerAt: number | null
  roundTripMs: number | null
}

type Limits = {
  deadline: number
  /** Whether another endpoint can serve the same request. */
  hasChoice: boolean
}

/** A node may have to start a VM before it can send a file from a backup. */
const streamSilenceMs = 120_000

const keyOf = (endpoint: PveEndpoint): string =>
  `${urlAuthority(endpoint.host, endpoint.port)} ${endpoint.fingerprint ?? ''}`

/**
 * Connects to one cluster through any of its nodes. Requests go to the endpoint that answered last, and to the others
 * in the order of the list if it fails; a request about one node goes to that node itself if it has answered before.
 * Any request may be repeated elsewhere if nothing was sent; otherwise only reads, and never a call that hangs on a
 * node, because the second one would hang there too (docs/dev/pve-behaviour.md §8.1).
 *
 * @throws TypeError for an invalid endpoint.
 */
export function createTransport(options: TransportOptions): PveTransport {
  const now = options.now ?? Date.now
  const monotonic = options.monotonic ?? options.now ?? (() => performance.now())
  const toWallClock = (atMs: number | null) => (atMs === null ? null : Math.round(now() + atMs - monotonic()))
  const timeouts: Timeouts = { ...defaultTimeouts, ...options.timeouts }
  const gate = createNodeGate(now)
  let members: Member[] = []
  let preferred = ''

  const createMember = (endpoint: PveEndpoint): Member => ({
    key: keyOf(endpoint),
    endpoint,
    formerName: null,
    agent: createHttpAgent(endpoint, { ...timeouts, isAllowedAddress: options.isAllowedAddress }),
    breaker: createCircuitBreaker(),
    lastError: null,
    lastAnswerAt: null,
    roundTripMs: null,
  })

  const update = (endpoints: readonly PveEndpoint[]): void => {
    const checked = [...new Map(endpoints.map(checkEndpoint).map((endpoint) => [keyOf(endpoint), endpoint])).values()]
    const old = new Map(members.map((member) => [member.key, member]))
    members = checked.map((endpoint) => {
      const kept = old.get(keyOf(endpoint))
      old.delete(keyOf(endpoint))
      if (!kept) return createMember(endpoint)
      if (kept.endpoint.name !== endpoint.name) kept.formerName = kept.endpoint.name
      kept.endpoint = endpoint
      return kept
    })
    // Active requests on a removed endpoint may finish.
    for (const dropped of old.values()) dropped.agent.close().catch(() => dropped.agent.destroy())
  }

  /** Sends and records one HTTP request. */
  const attempt = async (member: Member, request: TransportRequest, limits: Limits): Promise<TransportReply> => {
    const visit = await enter(member, request, limits)
    const at = now()
    const started = performance.now()
    const startedOnClock = monotonic()
    const { endpoint, breaker } = member
    const record = (status: number | null, error: PveErrorKind | null): number => {
      const ms = performance.now() - started
      const { method, call, purpose = null } = request
      options.onRequest?.({ at, via: endpoint.name, method, call, purpose, status, error, ms })
      return ms
    }
    try {
      const origin = `https://${urlAuthority(endpoint.host, endpoint.port)}`
      const reply = await sendHttpRequest(member.agent, request, {
        origin,
        signal: request.signal,
        remainingMs: limits.deadline - started,
        answerMs: request.answerMs ?? timeouts.headersMs,
        maxBytes: request.maxBytes ?? options.maxReplyBytes ?? maxReplyBytes,
      })
      const ms = record(reply.status, null)
      visit.end(classifyNodeResponse(reply))
      breaker.succeeded()
      // Asking one node for its own view, or probing it, does not change where other requests go.
      if (request.via === undefined && request.node === null) preferred = member.key
      member.lastAnswerAt = now()
      member.roundTripMs = ms
      // Callers infer from the duration that PVE has waited, which a simulated PVE does on the given clock.
      return { ...reply, via: endpoint.name, ms: Math.max(ms, monotonic() - startedOnClock), at: now() }
    } catch (failure) {
      if (!(failure instanceof HttpRequestFailure)) throw failure
      const ms = record(null, failure.kind)
      follow(member, visit, failure)
      // A slow call, or one that another node has to answer, says nothing about this endpoint.
      const own = !request.slow && (request.node === null || request.node === endpoint.name)
      const silent = failure.kind === 'timeout' && own && ms >= timeouts.silenceMs
      if (failure.kind !== 'aborted' && (!failure.sent || silent)) breaker.failed(monotonic())
      else breaker.undecided()
      if (failure.kind !== 'aborted') {
        const { kind, message: reason, seenFingerprint } = failure
        member.lastError = { kind, reason, at: now(), seenFingerprint }
      }
      throw failure
    }
  }

  /** Waits until the nodes involved have responded to earlier calls. */
  const enter = async (
    { endpoint, breaker }: Member,
    request: TransportRequest,
    { deadline, hasChoice }: Limits,
  ): Promise<GatePermit> => {
    const ended = AbortSignal.any([
      AbortSignal.timeout(Math.max(1, Math.ceil(deadline - performance.now()))),
      ...(request.signal ? [request.signal] : []),
    ])
    try {
      const isQuick = request.reading && !request.slow
      return await gate.enter([endpoint.name, request.node], {
        isQuick,
        hasChoice,
        together: request.together ?? false,
        ended,
      })
    } catch (reason) {
      breaker.undecided()
      if (reason instanceof NodeUnresponsiveError)
        throw new HttpRequestFailure('resting', reason.message, { sent: false })
      if (request.signal?.aborted) throw new HttpRequestFailure('aborted', 'the call was aborted', { sent: false })
      throw new HttpRequestFailure('timeout', 'an earlier call was not answered in time', { sent: false })
    }
  }

  /** An abandoned call still blocks its worker, and its late response shows that the node has recovered. */
  const follow = (member: Member, visit: GatePermit, { kind, later }: HttpRequestFailure) => {
    if (!later) return visit.end('unknown')
    visit.leave(kind === 'timeout')
    void later.then((reply) => {
      visit.end(reply ? classifyNodeResponse(reply) : 'unknown')
      if (!reply) return
      member.breaker.succeeded()
      member.lastAnswerAt = now()
    })
  }

  /**
   * Probes the node with a fast call first. A slow or proxied call would hide that the node hangs, whereas a hung probe
   * blocks only one worker.
   */
  const prove = async (member: Member, request: TransportRequest, limits: Limits): Promise<void> => {
    const { name } = member.endpoint
    const isProxied = request.node !== null && request.node !== name
    const isLong = request.slow || !request.reading
    if (!isLong && !isProxied) return
    const nodes = [name, ...(isLong && isProxied ? [request.node] : [])]
    for (const node of nodes)
      if (node !== null && gate.isStale(node))
        await attempt(member, { ...buildProbeRequest(request, node === name ? null : node), via: name }, limits)
  }

  /** Makes all attempts on one endpoint. A read is retried after a lost connection. */
  const ask = async (member: Member, request: TransportRequest, limits: Limits): Promise<TransportReply> => {
    try {
      await prove(member, request, limits)
    } catch (failure) {
      if (!(failure instanceof HttpRequestFailure) || !failure.sent) throw failure
      throw new HttpRequestFailure('resting', `${member.endpoint.name} does not answer: ${failure.message}`, {
        sent: false,
      })
    }
    try {
      return await attempt(member, request, limits)
    } catch (failure) {
      if (!(failure instanceof HttpRequestFailure) || failure.kind !== 'reset' || !request.reading) throw failure
      return attempt(member, request, limits)
    }
  }

  const candidates = (request: TransportRequest): Member[] => {
    if (request.via !== undefined) return members.filter((member) => member.endpoint.name === request.via)
    const open = members.filter(({ endpoint }) => !endpoint.aside)
    const first = open.findIndex((member) => member.key === preferred)
    const usual = first < 0 ? open : [...open.slice(first), ...open.slice(0, first)]
    // An endpoint that is already slow to respond is tried last.
    const isLate = ({ endpoint: { name } }: Member) => gate.isLate(name) || gate.silentSince(name, 'direct') !== null
    const inOrder = [...usual.filter((member) => !isLate(member)), ...usual.filter(isLate)]
    if (request.node === null) {
      const rankOf = ({ endpoint }: Member) => Number(options.lacksQuorum?.(endpoint.name) ?? false)
      return inOrder.toSorted((a, b) => rankOf(a) - rankOf(b))
    }
    // In a split, one side may be unable to forward a write to the other.
    const goesDirect = request.reading || open.some(({ endpoint }) => options.lacksQuorum?.(endpoint.name))
    const direct = goesDirect && inOrder.find(({ endpoint }) => endpoint.name === request.node)
    return direct && direct.breaker.state(monotonic()) === 'ok'
      ? [direct, ...inOrder.filter((member) => member !== direct)]
      : inOrder
  }

  const toError = (request: TransportRequest, via: string | null, failure: HttpRequestFailure): PveError => {
    const { kind, message: reason, seenFingerprint, cause } = failure
    const passing = kind === 'unreachable' || kind === 'timeout' || kind === 'reset'
    const retryable = passing && (request.reading || !failure.sent)
    return new PveError({
      kind,
      reason,
      call: request.call,
      path: request.path,
      via,
      retryable,
      sent: failure.sent,
      seenFingerprint,
      cause,
    })
  }

  const send = async (request: TransportRequest): Promise<TransportReply> => {
    if (request.signal?.aborted)
      throw toError(request, null, new HttpRequestFailure('aborted', 'the call was aborted', { sent: false }))
    const deadline = performance.now() + (request.timeoutMs ?? timeouts.totalMs)
    let outcome: TransportReply | PveError | undefined
    const selected = candidates(request)
    for (const member of selected) {
      if (outcome && performance.now() >= deadline) break
      if (!member.breaker.admit(monotonic()) && !request.evenIfPaused) {
        outcome ??= pausedError(request, member, monotonic())
        continue
      }
      try {
        const reply = await ask(member, request, {
          deadline,
          hasChoice: request.node === null && member !== selected.at(-1),
        })
        if (!isEndpointUnhealthy(request, reply)) return reply
        outcome = reply
      } catch (failure) {
        if (!(failure instanceof HttpRequestFailure)) throw failure
        outcome = toError(request, member.endpoint.name, failure)
        if (!mayFailOver(request, failure)) break
      }
    }
    outcome ??= toError(
      request,
      null,
      new HttpRequestFailure('unreachable', 'no endpoint is available', { sent: false }),
    )
    if (outcome instanceof PveError) throw outcome
    return outcome
  }

  update(options.endpoints)
  return {
    update,
    send,
    socket(via, target, headers) {
      const member =
        members.find(({ endpoint }) => endpoint.name === via) ?? members.find(({ formerName }) => formerName === via)
      if (!member) throw new TypeError(`there is no endpoint ${via}`)
      const { host, port } = member.endpoint
      const address = `wss://${urlAuthority(host, port)}${target}`
      return new WebSocket(address, { protocols: 'binary', dispatcher: member.agent, headers: { ...headers } })
    },
    async stream(via, { method, target, headers }, signal) {
      const member = members.find(({ endpoint }) => endpoint.name === via)
      if (!member) throw new TypeError(`there is no endpoint ${via}`)
      const origin = `https://${urlAuthority(member.endpoint.host, member.endpoint.port)}`
      const limits = { headersTimeout: streamSilenceMs, bodyTimeout: streamSilenceMs }
      return member.agent.request({ origin, path: target, method, headers, signal, ...limits })
    },
    now,
    silentSince: (node) => gate.silentSince(node, 'handed-on'),
    reopen: (node, evenUnanswered) => gate.reopen(node, evenUnanswered),
    endpoints: () => members.map(({ endpoint }) => endpoint).filter(({ aside }) => !aside),
    aside: () => members.map(({ endpoint }) => endpoint).filter(({ aside }) => aside),
    health: () =>
      members
        .filter(({ endpoint }) => !endpoint.aside)
        .map(({ endpoint, breaker, lastError, lastAnswerAt, roundTripMs }) => ({
          name: endpoint.name,
          host: endpoint.host,
          port: endpoint.port,
          state: gate.silentSince(endpoint.name, 'direct') === null ? breaker.state(monotonic()) : 'paused',
          pausedUntil: toWallClock(breaker.pausedUntil()),
          lastError,
          lastAnswerAt,
          roundTripMs,
        })),
    close: async () => {
      const closing = members.map((member) => member.agent.destroy())
      members = []
      await Promise.all(closing)
    },
  }
}

function pausedError(request: TransportRequest, member: Member, now: number): PveError {
  const seconds = Math.max(1, Math.ceil(((member.breaker.pausedUntil() ?? now) - now) / 1000))
  const { kind, reason, seenFingerprint } = member.lastError ?? {
    kind: 'unreachable' as const,
    reason: 'no answer',
    seenFingerprint: null,
  }
  return new PveError({
    kind:
      kind === 'certificate-changed' || kind === 'certificate-untrusted' || kind === 'target-refused'
        ? kind
        : 'unreachable',
    reason: `${reason}; next try in ${seconds} s`,
    call: request.call,
    path: request.path,
    via: member.endpoint.name,
    retryable: true,
    seenFingerprint,
  })
}
