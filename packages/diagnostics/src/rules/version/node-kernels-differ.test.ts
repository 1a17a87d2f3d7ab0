import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeKernelsDiffer } from './node-kernels-differ.ts'

const facts = (...kernels: (string | null)[]) => ({
  nodes: testReading(kernels.map((kernel, index) => node(`node${index}`, { kernel }))),
})

test('accepts the same kernel everywhere, and single nodes', () => {
  expect(subjectsOf(nodeKernelsDiffer, facts('7.0.14-1-pve', '7.0.14-1-pve'))).toEqual([])
  expect(subjectsOf(nodeKernelsDiffer, facts('7.0.14-1-pve'))).toEqual([])
})

test('reports different kernels', () => {
  expect(paramsOf(nodeKernelsDiffer, facts('7.0.14-1-pve', '6.8.12-4-pve'))).toMatchObject({
    kernels: 'node0: 7.0.14-1-pve, node1: 6.8.12-4-pve',
  })
})

test('reports nothing for unknown kernels and offline nodes', () => {
  expect(subjectsOf(nodeKernelsDiffer, facts('7.0.14-1-pve', null))).toEqual([])
  const away = node('birch', { kernel: '6.8.12-4-pve', state: 'offline' })
  expect(subjectsOf(nodeKernelsDiffer, { nodes: testReading([node('alder'), away]) })).toEqual([])
})
