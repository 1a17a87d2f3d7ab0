import { expect, test } from 'vitest'
import { findingsOf, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeCpuHigh } from './node-cpu-high.ts'

const facts = (cpu: number | null, more = {}) => ({ nodeUsage: testReading([node('alder', { cpu, ...more })]) })

test('reports usage from the threshold on', () => {
  expect(subjectsOf(nodeCpuHigh, facts(0.84))).toEqual([])
  expect(findingsOf(nodeCpuHigh, facts(0.85))[0]).toMatchObject({ severity: 'notice', params: { percent: 85 } })
  expect(findingsOf(nodeCpuHigh, facts(0.95))[0]).toMatchObject({ severity: 'warning' })
})

test('waits for five minutes', () => {
  expect(nodeCpuHigh.confirmSec).toBe(300)
})

test('ignores unknown usage and offline nodes, but not an unknown number of cores', () => {
  expect(subjectsOf(nodeCpuHigh, facts(null))).toEqual([])
  expect(subjectsOf(nodeCpuHigh, facts(1, { state: 'offline' }))).toEqual([])
  expect(findingsOf(nodeCpuHigh, facts(1, { cpuMax: null }))[0]?.params).toMatchObject({ cores: 0 })
})
