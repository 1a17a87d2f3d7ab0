import type { NodeRow, QuorumView } from '@steward/contracts'
import { expect, test } from 'vitest'
import { findingsOf, node, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeHangs } from './node-hangs.ts'

const facts = (notAsked: QuorumView['notAsked'], state: NodeRow['state']) => ({
  quorum: testReading(quorum({ views: [{ node: 'alder', quorate: null, online: null, readAt: null, notAsked }] })),
  nodes: testReading([node('alder', { state })]),
  guests: testReading([]),
  storages: testReading([]),
})

test('reports a node that accepts connections without answering, and that the others have lost', () => {
  expect(findingsOf(nodeHangs, facts('silent', 'offline'))).toMatchObject([
    { subject: { id: 'alder' }, params: { node: 'alder' } },
  ])
})

test('ignores nodes that are off, or that the others still see', () => {
  expect(subjectsOf(nodeHangs, facts('offline', 'offline'))).toEqual([])
  expect(subjectsOf(nodeHangs, facts('silent', 'online'))).toEqual([])
})

test('ignores a node that was reinstalled', () => {
  const installations = testReading([
    { node: 'alder', isMember: true, isReadable: false, reinstalledAt: 1, failure: null },
  ])
  expect(subjectsOf(nodeHangs, { ...facts('silent', 'offline'), installations })).toEqual([])
})
