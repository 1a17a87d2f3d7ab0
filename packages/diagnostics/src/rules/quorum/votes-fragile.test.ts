import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { votesFragile } from './votes-fragile.ts'

const votes = (...present: (boolean | null)[]) =>
  present.map((here, index) => ({ node: `node${index}`, votes: 1, present: here }))

test('accepts three online nodes, because one may fail', () => {
  expect(subjectsOf(votesFragile, { quorum: testReading(quorum()) })).toEqual([])
})

test('reports one of three nodes offline, because the next failure stops changes', () => {
  const facts = { quorum: testReading(quorum({ votes: votes(true, true, false), present: 2, mayFail: 0 })) }
  expect(subjectsOf(votesFragile, facts)).toEqual(['cluster/votes'])
  expect(paramsOf(votesFragile, facts)).toMatchObject({ present: 2, needed: 2, expected: 3, absent: 'node2' })
})

test('ignores single nodes, lost quorum, and two nodes without a QDevice', () => {
  for (const state of ['single-node', 'lost'] as const)
    expect(subjectsOf(votesFragile, { quorum: testReading(quorum({ state, mayFail: 0 })) })).toEqual([])
  const two = quorum({ votes: votes(true, true), expected: 2, needed: 2, present: 2, mayFail: 0 })
  expect(subjectsOf(votesFragile, { quorum: testReading(two) })).toEqual([])
})

test('reports two nodes whose QDevice is disconnected', () => {
  const qdevice = { state: 'Connect failed', host: null, votes: 1 }
  const two = quorum({ votes: votes(true, true), expected: 3, needed: 2, present: 2, mayFail: 0, qdevice })
  expect(subjectsOf(votesFragile, { quorum: testReading(two) })).toEqual(['cluster/votes'])
  // No node has failed, so the next failure would be the first.
  expect(paramsOf(votesFragile, { quorum: testReading(two) })).toMatchObject({ context: 'whole' })
})

test('reports nothing for unknown values', () => {
  expect(subjectsOf(votesFragile, { quorum: testReading(quorum({ mayFail: null })) })).toEqual([])
  expect(subjectsOf(votesFragile, { quorum: testReading(quorum({ mayFail: 0, present: null })) })).toEqual([])
})
