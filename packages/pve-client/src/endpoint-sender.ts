import type { Agent } from 'undici'
import type { CircuitBreaker, BreakerState } from './breaker.ts'
import { urlAuthority, type PveEndpoint } from './endpoint.ts'
import type { PveErrorKind } from './errors.ts'
import { buildProbeRequest, classifyNodeResponse } from './failover.ts'
import {
  HttpRequestFailure,
  maxReplyBytes,
  sendHttpRequest,
  type Timeouts,
  type WireReply,
  type WireRequest,
} from './http-request.ts'
import { NodeUnresponsiveError, type GatePermit, type NodeGate } from './node-gate.ts'
import type { Pace } from './pace.ts'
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

export type Member = {
  key: string
  endpoint: PveEndpoint
  /**
   * The endpoint's name before the cluster reported its node names, kept so that consoles issued earlier can still be
   * opened.
   */
  formerName: string | null
  agent: Agent
  breaker: CircuitBreaker
  pace: Pace
  lastError: EndpointHealth['lastError']
  lastAnswerAt: number | null
  roundTripMs: number | null
}

type Limits = {
  deadline: number
  /** Whether another endpoint can serve the same request. */
  hasChoice: boolean
  /** All other endpoints have failed, so a slow node is waited for. */
  isLastResort?: boolean
}

type Options = {
  gate: NodeGate
  timeouts: Timeouts
  now: () => number
  monotonic: () => number
  onRequest?: (record: RequestRecord) => void
  maxReplyBytes?: number
}

/** Sends a request to one endpoint, and records what the result says about that endpoint's health. */
export function createEndpointSender({ gate, timeouts, now, monotonic, ...options }: Options) {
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
    // A call about a node may wait for one of its guests, and an error for a service that has stopped.
    const notePace = (reply: WireReply | null) => {
      if (reply?.status === 200 && request.reading && !request.slow && request.node === null)
        member.pace.note(performance.now() - started, monotonic())
    }
    try {
      const origin = `https://${urlAuthority(endpoint.host, endpoint.port)}`
      const reply = await sendHttpRequest(member.agent, request, {
        origin,
        signal: request.signal,
        remainingMs: limits.deadline - started,
        answerMs: Math.max(
          request.answerMs ?? timeouts.headersMs,
          request.adaptsToLoad ? member.pace.patienceMs(monotonic()) : 0,
        ),
        maxBytes: request.maxBytes ?? options.maxReplyBytes ?? maxReplyBytes,
      })
      const ms = record(reply.status, null)
      notePace(reply)
      visit.end(classifyNodeResponse(reply))
      breaker.succeeded()
      member.lastAnswerAt = now()
      member.roundTripMs = ms
      // Callers infer from the duration that PVE has waited, which a simulated PVE does on the given clock.
      return { ...reply, via: endpoint.name, ms: Math.max(ms, monotonic() - startedOnClock), at: now() }
    } catch (failure) {
      if (!(failure instanceof HttpRequestFailure)) throw failure
      const ms = record(null, failure.kind)
      follow(member, visit, failure)
      void failure.later?.then(notePace)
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
    { deadline, hasChoice, isLastResort = false }: Limits,
  ): Promise<GatePermit> => {
    try {
      const isQuick = request.reading && !request.slow
      return await gate.enter([endpoint.name, request.node], {
        isQuick,
        hasChoice,
        isLastResort,
        together: request.together ?? false,
        signal: request.signal,
        deadline,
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
  return async (member: Member, request: TransportRequest, limits: Limits): Promise<TransportReply> => {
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
}
