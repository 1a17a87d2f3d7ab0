import { WebSocket, type Dispatcher } from 'undici'
import { createCircuitBreaker } from './breaker.ts'
import { type AddressFilter, createHttpAgent } from './connector.ts'
import { createEndpointSender, type EndpointHealth, type RequestRecord, type Member } from './endpoint-sender.ts'
import { urlAuthority, checkEndpoint, type PveEndpoint } from './endpoint.ts'
import { PveError } from './errors.ts'
import { isEndpointUnhealthy, mayFailOver } from './failover.ts'
import { defaultTimeouts, HttpRequestFailure, type Timeouts, type WireRequest } from './http-request.ts'
import { createNodeGate } from './node-gate.ts'
import { createPace } from './pace.ts'
import type { TransportReply, TransportRequest } from './transport-request.ts'

export type { EndpointHealth, RequestRecord }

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
  /** Whether this endpoint has lately needed seconds for calls that PVE answers from memory. */
  isSlow(name: string): boolean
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
  const sendTo = createEndpointSender({ ...options, gate, timeouts, now, monotonic })
  let members: Member[] = []
  let preferred = ''

  const createMember = (endpoint: PveEndpoint): Member => ({
    key: keyOf(endpoint),
    endpoint,
    formerName: null,
    agent: createHttpAgent(endpoint, { ...timeouts, isAllowedAddress: options.isAllowedAddress }),
    breaker: createCircuitBreaker(),
    pace: createPace(),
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

  const send = async (request: TransportRequest): Promise<TransportReply> => {
    if (request.signal?.aborted)
      throw toError(request, null, new HttpRequestFailure('aborted', 'the call was aborted', { sent: false }))
    const deadline = performance.now() + (request.timeoutMs ?? timeouts.totalMs)
    let outcome: TransportReply | PveError | undefined
    const selected = candidates(request)
    const turns = selected.map((member) => ({ member, isLastResort: false }))
    for (const { member, isLastResort } of turns) {
      if (outcome && performance.now() >= deadline) break
      if (!isLastResort && !member.breaker.admit(monotonic()) && !request.evenIfPaused) {
        outcome ??= pausedError(request, member, monotonic())
        continue
      }
      try {
        const reply = await sendTo(member, request, {
          deadline,
          hasChoice: request.node === null && member !== selected.at(-1) && !isLastResort,
          isLastResort,
        })
        // Asking one node for its own view, or probing it, does not change where other requests go.
        if (request.via === undefined && request.node === null) preferred = member.key
        if (!isEndpointUnhealthy(request, reply)) return reply
        outcome = reply
      } catch (failure) {
        if (!(failure instanceof HttpRequestFailure)) throw failure
        outcome = toError(request, member.endpoint.name, failure)
        if (!mayFailOver(request, failure)) break
        // A node that was passed over for being late gets a second turn, in case none of the others answers.
        if (failure.kind === 'resting' && !isLastResort && request.via === undefined)
          turns.push({ member, isLastResort: true })
      }
    }
    outcome ??= toError(request, null, new HttpRequestFailure('unreachable', noEndpoint, { sent: false }))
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
    isSlow: (name) => members.some(({ endpoint, pace }) => endpoint.name === name && pace.isSlow(monotonic())),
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

export const noEndpoint = 'no endpoint is available'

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
