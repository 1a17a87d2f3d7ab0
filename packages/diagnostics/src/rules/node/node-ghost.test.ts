import { expect, test } from 'vitest'
import { findingsOf, guest, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeGhost } from './node-ghost.ts'

test('ignores members, even if they are off', () => {
  const nodes = testReading([node('alder'), node('birch', { state: 'offline' })])
  expect(subjectsOf(nodeGhost, { nodes, guests: testReading([guest(100)]) })).toEqual([])
})

test('reports a removed node, and explains its guests', () => {
  const nodes = testReading([node('alder'), node('former', { ghost: true, state: 'offline' })])
  const guests = testReading([guest(117, { node: 'former', state: 'unknown', name: null }), guest(100)])
  expect(findingsOf(nodeGhost, { nodes, guests })).toMatchObject([
    { params: { node: 'former', guests: 1 }, explains: [{ kind: 'guest', id: '117' }] },
  ])
})

test('reports a removed node without guests', () => {
  const nodes = testReading([node('former', { ghost: true })])
  expect(findingsOf(nodeGhost, { nodes, guests: testReading([]) })[0]?.params).toEqual({ node: 'former', guests: 0 })
})
