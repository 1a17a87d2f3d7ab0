import {
  PveError,
  type PveAuth,
  type PveTransport,
  type TransportReply,
  type TransportRequest,
} from '@steward/pve-client'
import PQueue from 'p-queue'
import type { HangGuard, NodeLifeSigns } from '../pve/readers/scheduler/hang-guard.ts'
import type { NodeFailure } from '../pve/readers/storages/checks.ts'

/** The purpose under which Steward's own requests are counted. */
export const pollingRequestPurpose = 'reading'

/** Concurrent calls per user, so that a plan for fifty guests delays only the user who requested it. */
const callsPerUser = 4
/** Concurrent calls of all users together. The remaining connections are reserved for Steward's polling. */
const callsOfAllUsers = 12

/** PVE answers quick calls from memory within a second, but waits up to ten seconds for a frozen QEMU. */
const ownAnswerMs = 8_000
const answerMs = 12_000

export type DividedTransport = {
  /** The transport for Steward's own polling. */
  own: PveTransport
  /** The transport for requests of a user or a script. */
  of(auth: PveAuth): PveTransport
}

/**
 * Divides the connections to a cluster between Steward's reading and users, and guards both against calls that hang.
 */
export function divideTransport(transport: PveTransport, guard: HangGuard): DividedTransport {
  const userCalls = new PQueue({ concurrency: callsOfAllUsers })
  const queues = new Map<string, PQueue>()

  async function takeTurn<T>(userQueue: string, call: () => Promise<T>): Promise<T> {
    const queue = queues.getOrInsertComputed(userQueue, () => new PQueue({ concurrency: callsPerUser }))
    try {
      return await queue.add(() => userCalls.add(call))
    } finally {
      if (queue.size === 0 && queue.pending <= 1) queues.delete(userQueue)
    }
  }
  return {
    own: {
      ...transport,
      send: (request) =>
        guarded(
          { transport, guard, own: true },
          // Cluster-wide calls are sent together to the same node: responses from different moments could contradict
          // each other.
          within(ownAnswerMs, { ...request, purpose: pollingRequestPurpose, together: request.node === null }),
        ),
    },
    of(auth) {
      const userQueue = userOf(auth)
      return {
        ...transport,
        send: (request) =>
          takeTurn(userQueue, () => guarded({ transport, guard, own: false }, within(answerMs, request))),
      }
    },
  }
}

/** Adds a timeout to a quick read, which grows on a loaded node. Slow calls and writes may take as long as PVE itself allows. */
const within = (limitMs: number, request: TransportRequest): TransportRequest =>
  request.reading && !request.slow && request.answerMs === undefined
    ? { ...request, answerMs: limitMs, adaptsToLoad: true }
    : request

/** Reports every error that a node returns, for any caller. */
export const withFailureReports = (transport: PveTransport, report: (failure: NodeFailure) => void): PveTransport => ({
  ...transport,
  async send(request) {
    const reply = await transport.send(request)
    if (request.node !== null && reply.status === 500)
      report({ node: request.node, text: `${reply.reason} ${request.path}` })
    return reply
  },
})

type Way = { transport: PveTransport; guard: HangGuard; own: boolean }

function guarded({ transport, guard, own }: Way, request: TransportRequest) {
  const { node, slow, reading } = request
  if (node === null || !(slow || reading)) return transport.send(request)
  const sentAt = transport.now()
  /** If the node that forwards the call is silent itself, the silence says nothing about the target node. */
  const wayIsOpen = (via: string | null) =>
    via === node || transport.health().some((entry) => entry.name === via && (entry.lastAnswerAt ?? 0) > sentAt)
  return guard.run({
    node,
    about: callSubjectOf(request.path),
    storage: /^\/nodes\/[^/]+\/storage\/([^/]+)\/content\b/.exec(request.path)?.[1],
    slow,
    own,
    send: () => transport.send(request),
    hung(ending) {
      if ('reply' in ending) return isHangReply(ending.reply)
      if (!(ending.error instanceof PveError)) return false
      const { kind, sent, via } = ending.error
      return kind === 'resting' ? null : kind === 'timeout' && sent && wayIsOpen(via)
    },
  })
}

/**
 * Metrics are up to ten seconds old when they are reported, and are read up to half a minute later while no page is
 * open.
 */
const reportedLateMs = 45_000

/** Retries an unresponsive node when the other nodes report signs of life from it (times in Unix seconds). */
export function retryRecoveredNodes(
  transport: Pick<PveTransport, 'silentSince' | 'reopen'>,
  node: string,
  { metricsChangedAt, startedAt, returnedAt }: NodeLifeSigns,
) {
  const since = transport.silentSince(node)
  if (since === null) return
  const isAfter = (at: number | null, ms = 0) => at !== null && at * 1000 > since + ms
  if (isAfter(startedAt) || isAfter(returnedAt)) transport.reopen(node, true)
  // The node's metrics pass through pmxcfs, which every API call needs too.
  else if (isAfter(metricsChangedAt, reportedLateMs)) transport.reopen(node, false)
}

/**
 * The node's own daemon gave no answer within 30 s. 596 also comes when that daemon is restarted in the middle of a
 * call, as each upgrade does, and then the call no longer hangs.
 */
export const isHangReply = ({ status, reason }: Pick<TransportReply, 'status' | 'reason'>): boolean =>
  status === 596 && /timed out/i.test(reason)

export function callSubjectOf(path: string): string {
  const vmid = /^\/nodes\/[^/]+\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1]
  if (vmid !== undefined) return `guest/${vmid}`
  if (/^\/nodes\/[^/]+\/(storage(\/[^/]+\/status)?|report)$/.test(path)) return 'storage'
  if (/^\/nodes\/[^/]+\/(storage|vzdump)\//.test(path)) return 'content'
  return /^\/nodes\/[^/]+\/disks\//.test(path) ? 'node' : 'system'
}

/** A ticket starts with `PVE:user@realm:` (PVE::AccessControl), a token with `user@realm!name=`. */
function userOf(auth: PveAuth): string {
  if (auth.kind === 'ticket') return auth.ticket.split(':')[1] ?? ''
  return auth.kind === 'token' ? (auth.token.split('=')[0] ?? '') : ''
}
