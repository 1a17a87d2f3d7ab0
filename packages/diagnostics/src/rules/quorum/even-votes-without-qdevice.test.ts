import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { evenVotesWithoutQdevice } from './even-votes-without-qdevice.ts'

const votes = (...each: number[]) => each.map((count, index) => ({ node: `node${index}`, votes: count, present: true }))

test('accepts odd numbers, and leaves two nodes to their own rule', () => {
  for (const each of [[1, 1], [1, 1, 1], [1, 1, 1, 1, 1], []])
    expect(subjectsOf(evenVotesWithoutQdevice, { quorum: testReading(quorum({ votes: votes(...each) })) })).toEqual([])
})

test('reports four votes', () => {
  expect(
    paramsOf(evenVotesWithoutQdevice, { quorum: testReading(quorum({ votes: votes(1, 1, 1, 1) })) }),
  ).toMatchObject({
    nodes: 4,
    votes: 4,
    half: 2,
  })
})

test('counts votes, not nodes, including that of a QDevice', () => {
  expect(subjectsOf(evenVotesWithoutQdevice, { quorum: testReading(quorum({ votes: votes(2, 1, 1, 1) })) })).toEqual([])
  const qdevice = { state: 'Connected', host: null, votes: 1 }
  expect(
    subjectsOf(evenVotesWithoutQdevice, { quorum: testReading(quorum({ votes: votes(1, 1, 1, 1), qdevice })) }),
  ).toEqual([])
})
