import type { HttpRequestFailure, WireReply } from './http-request.ts'
import type { TransportRequest } from './transport-request.ts'

/**
 * Builds the cheapest call that exercises a node's whole API stack. Every user may list the realms, but a node that is
 * reached through another must be named in the path.
 */
export function buildProbeRequest(
  { purpose, signal, answerMs = 8_000, headers }: TransportRequest,
  node: string | null,
): TransportRequest {
  const path = node === null ? '/access/domains' : `/nodes/${node}/version`
  const { 'content-type': _form, ...others } = headers
  return {
    path,
    node,
    purpose,
    signal,
    answerMs,
    adaptsToLoad: true,
    call: 'knock',
    method: 'GET',
    target: `/api2/json${path}`,
    headers: node === null ? { accept: 'application/json' } : others,
    body: null,
    reading: true,
    slow: false,
  }
}

/** Classifies a reply by what it says about the target node (docs/dev/pve-behaviour.md §1.4). */
export function classifyNodeResponse({ status, reason }: WireReply): 'answered' | 'silent' | 'away' {
  if (status < 595 || status > 599) return 'answered'
  return status === 596 && /timed out/i.test(reason) ? 'silent' : 'away'
}

export function mayFailOver(request: TransportRequest, failure: HttpRequestFailure): boolean {
  if (failure.kind === 'aborted' || failure.kind === 'too-large' || failure.kind === 'bad-reply') return false
  if (!failure.sent) return true
  return request.reading && !(failure.kind === 'timeout' && request.node !== null)
}

/**
 * Whether the endpoint responded but cannot do its job, because its daemon or cluster file system is down or hung
 * (docs/dev/pve-behaviour.md §1.7, §1.8). Another node can serve the call unless it is about a specific node.
 */
export function isEndpointUnhealthy(request: TransportRequest, reply: WireReply): boolean {
  if (request.node !== null) return false
  if (reply.status === 595) return true
  if (reply.status === 500 && reply.reason.startsWith('RPCEnvironment init request failed')) return true
  return request.reading && reply.status > 595 && reply.status <= 599
}
