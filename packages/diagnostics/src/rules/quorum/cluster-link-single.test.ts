import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { clusterLinkSingle } from './cluster-link-single.ts'

const member = (node: string, ...links: unknown[]) => ({
  node,
  ...Object.fromEntries(links.map((link, index) => [`ring${index}_addr`, link])),
})

test('accepts a single node, and nodes with two links', () => {
  expect(subjectsOf(clusterLinkSingle, { clusterNodes: testReading([member('alder', '192.0.2.1')]) })).toEqual([])
  const two = [member('alder', '192.0.2.1', '198.51.100.1'), member('birch', '192.0.2.2', '198.51.100.2')]
  expect(subjectsOf(clusterLinkSingle, { clusterNodes: testReading(two) })).toEqual([])
})

test('reports a single link on some or all nodes', () => {
  const some = [member('alder', '192.0.2.1', '198.51.100.1'), member('birch', '192.0.2.2')]
  expect(paramsOf(clusterLinkSingle, { clusterNodes: testReading(some) })).toMatchObject({ nodes: 'birch', count: 1 })
})

test('does not depend on the order of PVE’s list, which changes each time', () => {
  const nodes = [member('birch', '192.0.2.2'), member('alder', '192.0.2.1')]
  expect(paramsOf(clusterLinkSingle, { clusterNodes: testReading(nodes) })).toMatchObject({ nodes: 'alder, birch' })
})

test('reports nothing for missing addresses and an empty list', () => {
  expect(subjectsOf(clusterLinkSingle, { clusterNodes: testReading([member('alder'), member('birch', 7)]) })).toEqual(
    [],
  )
  expect(subjectsOf(clusterLinkSingle, { clusterNodes: testReading([]) })).toEqual([])
})
