import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { storageNodeUnknown } from './storage-node-unknown.ts'

const facts = (nodes: string | undefined) => ({
  storageConfig: testReading([{ storage: 'tank', type: 'dir', nodes }]),
  nodes: testReading([node('alder'), node('birch', { state: 'offline' }), node('ghost', { ghost: true })]),
})

test('accepts storages for all nodes, or for members, even if they are offline', () => {
  for (const nodes of [undefined, '', 'alder', 'alder,birch'])
    expect(subjectsOf(storageNodeUnknown, facts(nodes))).toEqual([])
})

test('reports an unknown or removed node', () => {
  expect(paramsOf(storageNodeUnknown, facts('alder,oldnode'))).toMatchObject({ nodes: 'oldnode' })
  expect(subjectsOf(storageNodeUnknown, facts('ghost'))).toEqual(['storage/tank'])
})

test('reports nothing for a list of commas', () => {
  expect(subjectsOf(storageNodeUnknown, facts(',,'))).toEqual([])
})
