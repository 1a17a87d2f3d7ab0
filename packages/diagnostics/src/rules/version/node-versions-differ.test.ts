import { expect, test } from 'vitest'
import { findingsOf, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeVersionsDiffer } from './node-versions-differ.ts'

const facts = (...versions: (string | null)[]) => ({
  nodes: testReading(versions.map((version, index) => node(`node${index}`, { version }))),
})

test('accepts the same version everywhere', () => {
  expect(subjectsOf(nodeVersionsDiffer, facts('9.2.11', '9.2.11'))).toEqual([])
  expect(subjectsOf(nodeVersionsDiffer, facts('9.2.11'))).toEqual([])
})

test('is a notice for a different last number, and a warning for others', () => {
  expect(findingsOf(nodeVersionsDiffer, facts('9.2.11', '9.2.12'))[0]).toMatchObject({
    severity: 'notice',
    params: { versions: 'node0: 9.2.11, node1: 9.2.12' },
  })
  expect(findingsOf(nodeVersionsDiffer, facts('9.2.11', '9.0.3'))[0]?.severity).toBe('warning')
  expect(findingsOf(nodeVersionsDiffer, facts('9.2.11', '8.4.1'))[0]?.severity).toBe('warning')
})

test('reports nothing for unknown versions and offline nodes', () => {
  expect(subjectsOf(nodeVersionsDiffer, facts('9.2.11', null))).toEqual([])
  const away = node('birch', { version: '8.4.1', state: 'offline' })
  expect(subjectsOf(nodeVersionsDiffer, { nodes: testReading([node('alder'), away]) })).toEqual([])
})
