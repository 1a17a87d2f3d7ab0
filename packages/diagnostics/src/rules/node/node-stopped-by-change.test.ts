import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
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

test.each([
  [62, { context: 'by', user: 'root' }, 'node-wake'],
  [400, { context: 'pve' }, undefined],
])('a node that stopped a minute ago, and was told to %i s ago: %j', (ageSec, params, repair) => {
  const [problem] = findingsOf(nodeStoppedByChange, {
    stoppingNodes: {
      ...testReading([]),
      shutdowns: [{ run: 17, node: 'alder', user: 'root@pam', since: now - ageSec }],
    },
    nodes: testReading([node('alder', { state: 'offline', shutdownAt: now - 60 })]),
    guests: testReading([]),
    storages: testReading([]),
  })
  expect(problem).toMatchObject({ params })
  expect(repairsOf(nodeStoppedByChange, problem!)[0]?.runbook).toBe(repair)
})
