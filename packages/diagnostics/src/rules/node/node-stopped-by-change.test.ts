import { expect, test } from 'vitest'
import { findingsOf, node, now, testReading } from '../../testing/inputs.ts'
import { nodeStoppedByChange } from './node-stopped-by-change.ts'

const found = (ageSec: number) =>
  findingsOf(nodeStoppedByChange, {
    stoppingNodes: testReading([{ run: 17, node: 'alder', reboots: true, since: now - ageSec }]),
    nodes: testReading([node('alder')]),
    guests: testReading([]),
    storages: testReading([]),
  })

test('names the change that reboots a node', () => {
  expect(found(20)).toMatchObject([{ params: { node: 'alder', run: 17 } }])
})

test('no longer explains a node that is missing after ten minutes', () => {
  expect(found(700)).toEqual([])
})
