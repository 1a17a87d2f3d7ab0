import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeMaintenanceLong } from './node-maintenance-long.ts'

test('accepts nodes outside maintenance', () => {
  expect(subjectsOf(nodeMaintenanceLong, { nodes: testReading([node('alder')]) })).toEqual([])
})

test('reports a node after a day in maintenance', () => {
  expect(paramsOf(nodeMaintenanceLong, { nodes: testReading([node('alder', { maintenance: true })]) })).toMatchObject({
    node: 'alder',
  })
  expect(nodeMaintenanceLong.confirmSec).toBe(86_400)
})

test('ignores offline and unknown nodes', () => {
  const nodes = testReading([
    node('alder', { maintenance: true, state: 'offline' }),
    node('birch', { maintenance: true, state: 'unknown' }),
  ])
  expect(subjectsOf(nodeMaintenanceLong, { nodes })).toEqual([])
  expect(subjectsOf(nodeMaintenanceLong, { nodes: testReading([]) })).toEqual([])
})
