import type { NodeRow, QuorumView } from '@steward/contracts'
import { expect, test } from 'vitest'
import { findingsOf, node, quorum, read, subjectsOf } from '../../testing/inputs.ts'
import { nodeHangs } from './node-hangs.ts'

const facts = (notAsked: QuorumView['notAsked'], state: NodeRow['state']) => ({
  quorum: read(quorum({ views: [{ node: 'alder', quorate: null, online: null, readAt: null, notAsked }] })),
  nodes: read([node('alder', { state })]),
  guests: read([]),
  storages: read([]),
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
