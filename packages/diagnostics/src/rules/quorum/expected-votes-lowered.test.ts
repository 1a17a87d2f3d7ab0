import { expect, test } from 'vitest'
import { findingsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { expectedVotesLowered } from './expected-votes-lowered.ts'

test('accepts the configured number of votes', () => {
  expect(subjectsOf(expectedVotesLowered, { quorum: testReading(quorum()) })).toEqual([])
})

test('reports a lower number, and explains why the next failure stops changes', () => {
  expect(
    findingsOf(expectedVotesLowered, {
      quorum: testReading(quorum({ expectedLowered: true, expected: 2, present: 1 })),
    }),
  ).toMatchObject([{ params: { expected: 2, present: 1 }, explains: [{ kind: 'cluster', id: 'votes' }] }])
})

test('still reports when the number of votes is unknown', () => {
  const facts = { quorum: testReading(quorum({ expectedLowered: true, expected: null, present: null })) }
  expect(findingsOf(expectedVotesLowered, facts)[0]?.params).toEqual({ expected: 0, present: 0 })
})
