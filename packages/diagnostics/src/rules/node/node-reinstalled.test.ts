import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
import { findingsOf, node, now, storage, testReading } from '../../testing/inputs.ts'
import { nodeReinstalled } from './node-reinstalled.ts'

const found = (change: object) =>
  findingsOf(nodeReinstalled, {
    installations: testReading([
      { node: 'alder', isMember: true, isReadable: true, reinstalledAt: now, failure: null, ...change },
    ]),
    nodes: testReading([node('alder')]),
    storages: testReading([storage('alder', 'tank')]),
  })

test('offers the rebuild, but a single node has to be connected first', () => {
  const problems = [{}, { isReadable: false }, { isReadable: false, isMember: false }].flatMap(found)
  expect(problems.flatMap((problem) => repairsOf(nodeReinstalled, problem))).toMatchObject([
    { path: 'nodes/alder/rebuild' },
    { path: 'nodes/alder/rebuild' },
    { path: 'reinstalled' },
  ])
})

test('is silent for a node that was rebuilt or removed', () => {
  expect([{ reinstalledAt: null }, { node: 'birch' }].flatMap(found)).toEqual([])
})

test('only explains the problems of the first day', () => {
  expect([{}, { reinstalledAt: now - 90_000 }].flatMap(found).map(({ explains }) => explains.length)).toEqual([1, 0])
})
