import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { quorumStatusStale } from './quorum-status-stale.ts'

test('accepts two answers that agree', () => {
  expect(subjectsOf(quorumStatusStale, { quorum: testReading(quorum()) })).toEqual([])
})

test('reports a difference in either direction', () => {
  const reported = (state: 'quorate' | 'lost') =>
    paramsOf(quorumStatusStale, { quorum: testReading(quorum({ statusIsStale: true, state })) })
  expect(reported('quorate')).toEqual({})
  expect(reported('lost')).toEqual({ context: 'lost' })
})

test('still reports when the second answer is missing', () => {
  const facts = { quorum: testReading(quorum({ statusIsStale: true, votes: [], expected: null, present: null })) }
  expect(subjectsOf(quorumStatusStale, facts)).toEqual(['cluster/status'])
})
