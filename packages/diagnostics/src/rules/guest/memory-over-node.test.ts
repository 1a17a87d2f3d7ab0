import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { memoryOverNode as rule } from './memory-over-node.ts'

const nodes = { nodes: testReading([node('alder', { memoryMax: 16 * 1024 ** 3 })]) }

test('accepts as much memory as the node has', () => {
  expect(subjectsOf(rule, { ...vmInputs({ memory: '16384' }), ...nodes })).toEqual([])
})

test('reports one MiB more, in both spellings', () => {
  for (const memory of ['16385', 'current=16385']) {
    const params = { guest: '100', name: 'guest-100', node: 'alder', memory: 16_385, total: 16_384 }
    expect(paramsOf(rule, { ...vmInputs({ memory }), ...nodes })).toMatchObject(params)
  }
})

test('ignores containers, templates and unknown nodes', () => {
  expect(subjectsOf(rule, { ...containerInputs({ memory: '99999' }), ...nodes })).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ memory: '99999' }, template), ...nodes })).toEqual([])
  expect(
    subjectsOf(rule, { ...vmInputs({ memory: '99999' }), nodes: testReading([node('alder', { memoryMax: null })]) }),
  ).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ memory: '99999' }, { node: 'gone' }), ...nodes })).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const memory of malformedValues) expect(subjectsOf(rule, { ...vmInputs({ memory }), ...nodes })).toEqual([])
})
