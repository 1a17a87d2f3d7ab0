import { expect, test } from 'vitest'
import { buildProbeRequest, classifyNodeResponse, isEndpointUnhealthy, mayFailOver } from './failover.ts'
import { HttpRequestFailure } from './http-request.ts'
import type { TransportRequest } from './transport-request.ts'

const requests = {
  read: { reading: true, node: null },
  nodeRead: { reading: true, node: 'alder' },
  write: { reading: false, node: null },
  nodeWrite: { reading: false, node: 'alder' },
}
const all = Object.keys(requests)
const requestsWhere = (isTrue: (request: TransportRequest) => boolean) =>
  Object.entries(requests).flatMap(([name, request]) => (isTrue(request as TransportRequest) ? [name] : []))

test.each([
  ['unreachable', false, all],
  ['timeout', false, all],
  ['reset', true, ['read', 'nodeRead']],
  ['timeout', true, ['read']],
  ['aborted', false, []],
  ['too-large', true, []],
  ['bad-reply', true, []],
] as const)('after %s (sent: %s), another node gets %j', (kind, sent, repeated) => {
  expect(requestsWhere((request) => mayFailOver(request, new HttpRequestFailure(kind, '', { sent })))).toEqual(repeated)
})

test.each([
  [200, 'OK', [], 'answered'],
  [500, 'command timed out', [], 'answered'],
  [500, 'RPCEnvironment init request failed: no access', ['read', 'write'], 'answered'],
  [595, 'Connection timed out', ['read', 'write'], 'away'],
  [596, 'Connection timed out', ['read'], 'silent'],
  [596, 'Broken pipe', ['read'], 'away'],
  [599, 'Too many redirections', ['read'], 'away'],
])('after %i %s, another node gets %j, and the node counts as %s', (status, reason, repeated, state) => {
  const reply = { status, reason } as never
  expect(requestsWhere((request) => isEndpointUnhealthy(request, reply))).toEqual(repeated)
  expect(classifyNodeResponse(reply)).toBe(state)
})

test.each([
  [null, '/access/domains', { accept: 'application/json' }],
  ['alder', '/nodes/alder/version', { cookie: 'ticket' }],
])('the probe before a write to %s only reads %s', (node, path, headers) => {
  const write = { method: 'POST', body: 'force=1', headers: { cookie: 'ticket', 'content-type': 'form' } }
  expect(buildProbeRequest(write as never, node)).toEqual(
    expect.objectContaining({ method: 'GET', path, headers, body: null, reading: true, slow: false }),
  )
})
