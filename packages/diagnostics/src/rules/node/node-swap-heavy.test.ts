import { expect, test } from 'vitest'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeSwapHeavy } from './node-swap-heavy.ts'

const facts = (swapUsed: number | null, memory: number | null, more = {}) => ({
  nodeUsage: testReading([node('alder', { swapUsed, swapMax: 10 * 1024 ** 3, memory, memoryMax: 100, ...more })]),
})
const gib = 1024 ** 3

test('accepts used swap while memory is free', () => {
  expect(subjectsOf(nodeSwapHeavy, facts(10 * gib, 50))).toEqual([])
})

test('reports usage from the threshold on', () => {
  expect(subjectsOf(nodeSwapHeavy, facts(5.9 * gib, 85))).toEqual([])
  expect(subjectsOf(nodeSwapHeavy, facts(6 * gib, 84))).toEqual([])
  expect(paramsOf(nodeSwapHeavy, facts(6 * gib, 85))).toMatchObject({ node: 'alder', swap: 60, memory: 85, size: 10 })
})

test('reports nothing for missing swap, unknown values and offline nodes', () => {
  expect(subjectsOf(nodeSwapHeavy, facts(0, 100, { swapMax: 0 }))).toEqual([])
  expect(subjectsOf(nodeSwapHeavy, facts(null, 100))).toEqual([])
  expect(subjectsOf(nodeSwapHeavy, facts(6 * gib, null))).toEqual([])
  expect(subjectsOf(nodeSwapHeavy, facts(6 * gib, 100, { state: 'unknown' }))).toEqual([])
})
