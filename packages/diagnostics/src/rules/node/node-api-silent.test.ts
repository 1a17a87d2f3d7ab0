import type { NodeRow, QuorumView } from '@steward/contracts'
import { expect, test } from 'vitest'
import { findingsOf, node, now, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeApiSilent } from './node-api-silent.ts'

const facts = (notAsked: QuorumView['notAsked'], values: Partial<NodeRow> = {}, silentFor = 60) => ({
  observed: testReading({
    lockSince: new Map(),
    silentSince: new Map([['alder', now - silentFor]]),
    stateSince: new Map(),
    wentOff: new Set<string>(),
    storageUsed: new Map(),
  }),
  quorum: testReading(quorum({ views: [{ node: 'alder', quorate: null, online: null, readAt: null, notAsked }] })),
  nodes: testReading([node('alder', { startedAt: now - 5000, ...values })]),
})

test('reports a node whose API no longer responds although the cluster sees it', () => {
  expect(findingsOf(nodeApiSilent, facts('silent'))).toMatchObject([
    { subject: { id: 'alder/api' }, params: { node: 'alder', service: 'pveproxy' } },
  ])
})

test('names no cause before the usage data could have shown it', () => {
  expect(findingsOf(nodeApiSilent, facts('silent', {}, 20))).toMatchObject([
    { params: { node: 'alder', context: 'unclear' } },
  ])
  expect(findingsOf(nodeApiSilent, facts('silent'))[0]?.params).not.toHaveProperty('context')
})

test('excludes pmxcfs after a refused connection, once the cluster would have noticed a node that is off', () => {
  const look = (silentFor: number, why: Partial<QuorumView>) => {
    const found = facts('silent', {}, silentFor)
    const [view] = found.quorum.value.views
    if (view) Object.assign(view, why)
    return findingsOf(nodeApiSilent, found)[0]?.params
  }
  expect(look(25, { refused: true })).toEqual({ node: 'alder', service: 'pveproxy' })
  // It is not known yet whether the node's guests are running.
  expect(look(5, { refused: true })).toMatchObject({ context: 'unclear' })
  expect(look(5, { unreachable: true })).toMatchObject({ context: 'unclear' })
})

test('reports a broken network path if no port accepts connections although the cluster sees the node', () => {
  const found = facts('silent')
  const [view] = found.quorum.value.views
  if (view) view.unreachable = true
  expect(findingsOf(nodeApiSilent, found)[0]?.params).toMatchObject({ context: 'apart' })
})

test('reports pmxcfs as the cause if the usage data does not change either', () => {
  expect(findingsOf(nodeApiSilent, facts('silent', { stalledSince: now - 40 }))).toMatchObject([
    {
      params: { node: 'alder', service: 'pve-cluster', context: 'pmxcfs' },
      explains: [{ kind: 'node', id: 'alder/statistics' }],
    },
  ])
})

test('ignores single failures, nodes that are off or lost to the cluster too, and nodes that have just booted', () => {
  expect(subjectsOf(nodeApiSilent, facts('silent', { state: 'offline' }))).toEqual([])
  expect(subjectsOf(nodeApiSilent, facts('failed'))).toEqual([])
  expect(subjectsOf(nodeApiSilent, facts('offline', { state: 'offline' }))).toEqual([])
  expect(subjectsOf(nodeApiSilent, facts('silent', { startedAt: now - 30 }))).toEqual([])
  expect(subjectsOf(nodeApiSilent, facts('silent', { unknown: 'starting' }))).toEqual([])
})
