import { expect, test } from 'vitest'
import { node, paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { nodeMaintenanceLong } from './node-maintenance-long.ts'

test('accepts nodes outside maintenance', () => {
  expect(subjectsOf(nodeMaintenanceLong, { nodes: read([node('alder')]) })).toEqual([])
})

test('reports a node after a day in maintenance', () => {
  expect(paramsOf(nodeMaintenanceLong, { nodes: read([node('alder', { maintenance: true })]) })).toMatchObject({
    node: 'alder',
  })
  expect(nodeMaintenanceLong.confirmSec).toBe(86_400)
})

test('ignores offline and unknown nodes', () => {
  const nodes = read([
    node('alder', { maintenance: true, state: 'offline' }),
    node('birch', { maintenance: true, state: 'unknown' }),
  ])
  expect(subjectsOf(nodeMaintenanceLong, { nodes })).toEqual([])
  expect(subjectsOf(nodeMaintenanceLong, { nodes: read([]) })).toEqual([])
})
