import { expect, test } from 'vitest'
import { findingsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { removedNodeRunning } from './removed-node-running.ts'

test('accepts removed nodes that stay off', () => {
  expect(subjectsOf(removedNodeRunning, { runningGhosts: testReading([]) })).toEqual([])
})

test('reports each removed node that is running again', () => {
  expect(findingsOf(removedNodeRunning, { runningGhosts: testReading(['cedar', 'birch']) })).toMatchObject([
    { subject: { kind: 'node', id: 'cedar/removed' }, params: { node: 'cedar' } },
    { subject: { kind: 'node', id: 'birch/removed' }, params: { node: 'birch' } },
  ])
})
