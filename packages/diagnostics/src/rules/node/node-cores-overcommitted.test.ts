import { expect, test } from 'vitest'
import { guest, node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { nodeCoresOvercommitted } from './node-cores-overcommitted.ts'

const facts = (cores: number | null, more = {}, cpuMax: number | null = 4) => ({
  nodes: testReading([node('alder', { cpuMax })]),
  guests: testReading([guest(100, { cpuMax: cores, ...more })]),
})
const production = { profile: 'production' } as const

test('reports a ratio from the threshold on', () => {
  expect(subjectsOf(nodeCoresOvercommitted, facts(16), production)).toEqual([])
  expect(paramsOf(nodeCoresOvercommitted, facts(18), production)).toMatchObject({
    node: 'alder',
    cores: 18,
    real: 4,
    ratio: 4.5,
  })
})

test('is off at home, where guests are idle most of the day', () => {
  expect(nodeCoresOvercommitted.offIn).toEqual(['home'])
})

test('ignores guests that are off, and handles unknown and zero cores', () => {
  expect(subjectsOf(nodeCoresOvercommitted, facts(64, { state: 'stopped' }), production)).toEqual([])
  expect(subjectsOf(nodeCoresOvercommitted, facts(null), production)).toEqual([])
  expect(subjectsOf(nodeCoresOvercommitted, facts(64, {}, 0), production)).toEqual([])
  expect(subjectsOf(nodeCoresOvercommitted, facts(64, {}, null), production)).toEqual([])
})
