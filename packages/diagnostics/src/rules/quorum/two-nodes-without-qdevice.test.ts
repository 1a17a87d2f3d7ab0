import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { twoNodesWithoutQdevice } from './two-nodes-without-qdevice.ts'

const of = (...names: string[]) => names.map((node) => ({ node, votes: 1, present: true }))
const two = of('alder', 'birch')

test('ignores one and three nodes', () => {
  expect(subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum()) })).toEqual([])
  expect(subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ votes: of('alder') })) })).toEqual([])
})

test('reports two nodes, in every state', () => {
  for (const state of ['quorate', 'lost'] as const)
    expect(subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ state, votes: two })) })).toEqual([
      'cluster/qdevice',
    ])
  expect(paramsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ votes: two })) })).toMatchObject({
    first: 'alder',
    second: 'birch',
  })
})

test('accepts a QDevice as the third vote, even while it is disconnected', () => {
  const qdevice = { state: 'Connect failed', host: null, votes: 1 }
  expect(subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ votes: two, qdevice })) })).toEqual([])
})

test('reports nothing for missing votes and a single node', () => {
  expect(subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ votes: [] })) })).toEqual([])
  expect(
    subjectsOf(twoNodesWithoutQdevice, { quorum: testReading(quorum({ state: 'single-node', votes: two })) }),
  ).toEqual([])
})
