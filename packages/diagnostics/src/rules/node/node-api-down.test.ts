import { expect, test } from 'vitest'
import { paramsOf, quorum, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeApiDown } from './node-api-down.ts'

const facts = (notAsked: 'no-daemon' | 'no-file-system' | 'offline' | null) => ({
  quorum: testReading(quorum({ views: [{ node: 'birch', quorate: null, online: null, readAt: null, notAsked }] })),
})

test('ignores nodes that answer, and nodes that do not respond at all', () => {
  expect(subjectsOf(nodeApiDown, facts(null))).toEqual([])
  expect(subjectsOf(nodeApiDown, facts('offline'))).toEqual([])
})

test('reports the dead service', () => {
  expect(subjectsOf(nodeApiDown, facts('no-daemon'))).toEqual(['node/birch/api'])
  expect(paramsOf(nodeApiDown, facts('no-daemon'))).toMatchObject({ node: 'birch', service: 'pvedaemon' })
  expect(paramsOf(nodeApiDown, facts('no-file-system'))).toMatchObject({ node: 'birch', service: 'pve-cluster' })
})
