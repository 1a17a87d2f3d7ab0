import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { votesUneven } from './votes-uneven.ts'

const votes = (...each: number[]) => each.map((count, index) => ({ node: `node${index}`, votes: count, present: true }))

test('accepts one vote each, two votes each, and unknown votes', () => {
  for (const each of [[1, 1, 1], [2, 2], [1], []])
    expect(subjectsOf(votesUneven, { quorum: testReading(quorum({ votes: votes(...each) })) })).toEqual([])
})

test('reports a node with two votes, and one without votes', () => {
  expect(paramsOf(votesUneven, { quorum: testReading(quorum({ votes: votes(2, 1) })) })).toMatchObject({
    votes: 'node0: 2, node1: 1',
  })
  expect(subjectsOf(votesUneven, { quorum: testReading(quorum({ votes: votes(1, 1, 0) })) })).toEqual([
    'cluster/vote-counts',
  ])
})

test('ignores the votes of a QDevice and of absent nodes', () => {
  const qdevice = { state: 'Connected', host: null, votes: 2 }
  const away = votes(1, 1, 1).map((vote) => ({ ...vote, present: false }))
  expect(subjectsOf(votesUneven, { quorum: testReading(quorum({ votes: away, qdevice })) })).toEqual([])
})
