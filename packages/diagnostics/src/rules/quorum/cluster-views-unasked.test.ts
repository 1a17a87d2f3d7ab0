import { expect, test } from 'vitest'
import type { QuorumView } from '@steward/contracts'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { clusterViewsUnasked } from './cluster-views-unasked.ts'

const facts = (...reasons: QuorumView['notAsked'][]) => ({
  quorum: testReading(
    quorum({
      views: reasons.map((notAsked, index) => ({
        node: `node${index}`,
        quorate: notAsked === null ? true : null,
        online: null,
        readAt: null,
        notAsked,
      })),
    }),
  ),
})

test('accepts nodes that were asked, or did not answer for another reason', () => {
  expect(subjectsOf(clusterViewsUnasked, facts(null, null))).toEqual([])
  expect(subjectsOf(clusterViewsUnasked, facts('offline', 'failed', 'no-right', 'not-yet'))).toEqual([])
})

test('reports nodes without a known address', () => {
  expect(paramsOf(clusterViewsUnasked, facts(null, 'no-address', 'no-address'))).toMatchObject({
    nodes: 'node1, node2',
    count: 2,
  })
})

test('reports nothing for an empty list', () => {
  expect(subjectsOf(clusterViewsUnasked, facts())).toEqual([])
})
