import { expect, test } from 'vitest'
import { guest, node, paramsOf, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { readingAccountSeesNothing } from './reading-account-sees-nothing.ts'

const facts = (guests: number, storages: number, nodes = 1) => ({
  nodes: testReading(Array.from({ length: nodes }, (_, index) => node(`node${index}`))),
  guests: testReading(Array.from({ length: guests }, (_, index) => guest(100 + index))),
  storages: testReading(Array.from({ length: storages }, (_, index) => storage('node0', `s${index}`))),
})

test('accepts a new cluster without guests, which still has storages', () => {
  expect(subjectsOf(readingAccountSeesNothing, facts(0, 1))).toEqual([])
  expect(subjectsOf(readingAccountSeesNothing, facts(3, 0))).toEqual([])
})

test('reports a cluster of which only the nodes are visible', () => {
  expect(paramsOf(readingAccountSeesNothing, facts(0, 0, 2))).toMatchObject({ nodes: 2 })
})

test('reports nothing for an empty list of nodes', () => {
  expect(subjectsOf(readingAccountSeesNothing, facts(0, 0, 0))).toEqual([])
})
