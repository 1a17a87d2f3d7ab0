import { expect, test } from 'vitest'
import { singleNodeInputs, containerInputs, malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { node, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { vcpusOverNode as rule } from './vcpus-over-node.ts'

test('accepts as many CPUs as the node has', () => {
  expect(subjectsOf(rule, { ...vmInputs({ cores: '8' }), ...singleNodeInputs })).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ cores: '4', sockets: '2' }), ...singleNodeInputs })).toEqual([])
})

test('reports one CPU more', () => {
  const params = { guest: '100', name: 'guest-100', node: 'alder', vcpus: 9, threads: 8 }
  expect(paramsOf(rule, { ...vmInputs({ cores: '9' }), ...singleNodeInputs })).toMatchObject(params)
  expect(subjectsOf(rule, { ...vmInputs({ cores: '5', sockets: '2' }), ...singleNodeInputs })).toHaveLength(1)
})

test('ignores containers, templates, and nodes without usage data', () => {
  expect(subjectsOf(rule, { ...containerInputs({ cores: '64' }), ...singleNodeInputs })).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ cores: '64' }, template), ...singleNodeInputs })).toEqual([])
  expect(
    subjectsOf(rule, { ...vmInputs({ cores: '64' }), nodes: testReading([node('alder', { cpuMax: null })]) }),
  ).toEqual([])
  expect(
    subjectsOf(rule, { ...vmInputs({ cores: '64' }), nodes: testReading([node('alder', { cpuMax: 0 })]) }),
  ).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ cores: '64' }, { node: 'gone' }), ...singleNodeInputs })).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const cores of malformedValues)
    expect(subjectsOf(rule, { ...vmInputs({ cores }), ...singleNodeInputs })).toEqual([])
  for (const sockets of malformedValues)
    expect(subjectsOf(rule, { ...vmInputs({ sockets }), ...singleNodeInputs })).toEqual([])
})
