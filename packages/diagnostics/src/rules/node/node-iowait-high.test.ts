import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeIowaitHigh } from './node-iowait-high.ts'

const facts = (ioWait: number | null, more = {}) => ({ nodeUsage: testReading([node('alder', { ioWait, ...more })]) })

test('reports values from the threshold on in both profiles', () => {
  expect(subjectsOf(nodeIowaitHigh, facts(0.29))).toEqual([])
  expect(paramsOf(nodeIowaitHigh, facts(0.3))).toMatchObject({ node: 'alder', percent: 30 })
  expect(subjectsOf(nodeIowaitHigh, facts(0.2), { profile: 'production' })).toEqual(['node/alder/iowait'])
})

test('reports nothing for unknown values and offline nodes', () => {
  expect(subjectsOf(nodeIowaitHigh, facts(null))).toEqual([])
  expect(subjectsOf(nodeIowaitHigh, facts(1, { state: 'offline' }))).toEqual([])
})
