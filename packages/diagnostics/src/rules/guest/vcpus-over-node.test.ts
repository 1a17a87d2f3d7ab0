import { expect, test } from 'vitest'
import { alone, ct, odd, template, vm } from '../../testing/guests.ts'
import { node, paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { vcpusOverNode as rule } from './vcpus-over-node.ts'

test('accepts as many CPUs as the node has', () => {
  expect(subjectsOf(rule, { ...vm({ cores: '8' }), ...alone })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cores: '4', sockets: '2' }), ...alone })).toEqual([])
})

test('reports one CPU more', () => {
  const params = { guest: '100', name: 'guest-100', node: 'alder', vcpus: 9, threads: 8 }
  expect(paramsOf(rule, { ...vm({ cores: '9' }), ...alone })).toMatchObject(params)
  expect(subjectsOf(rule, { ...vm({ cores: '5', sockets: '2' }), ...alone })).toHaveLength(1)
})

test('ignores containers, templates, and nodes without usage data', () => {
  expect(subjectsOf(rule, { ...ct({ cores: '64' }), ...alone })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cores: '64' }, template), ...alone })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cores: '64' }), nodes: read([node('alder', { cpuMax: null })]) })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cores: '64' }), nodes: read([node('alder', { cpuMax: 0 })]) })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cores: '64' }, { node: 'gone' }), ...alone })).toEqual([])
})

test('handles odd input', () => {
  for (const cores of odd) expect(subjectsOf(rule, { ...vm({ cores }), ...alone })).toEqual([])
  for (const sockets of odd) expect(subjectsOf(rule, { ...vm({ sockets }), ...alone })).toEqual([])
})
