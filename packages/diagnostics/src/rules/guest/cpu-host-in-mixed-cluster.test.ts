import { expect, test } from 'vitest'
import {
  singleNodeInputs,
  containerInputs,
  malformedValues,
  template,
  twoNodeInputs,
  vmInputs,
} from '../../testing/guests.ts'
import { node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { cpuHostInMixedCluster as rule } from './cpu-host-in-mixed-cluster.ts'

const mixed = { nodes: testReading([node('alder'), node('birch', { cpuModel: 'Intel(R) N100' })]) }

test('accepts other types, and host if all CPUs are the same', () => {
  expect(subjectsOf(rule, { ...vmInputs({ cpu: 'x86-64-v2-AES' }), ...mixed })).toEqual([])
  expect(subjectsOf(rule, { ...vmInputs({ cpu: 'host' }), ...twoNodeInputs })).toEqual([])
})

test('reports host if the CPUs differ, in both spellings', () => {
  for (const cpu of ['host', 'host,flags=+aes', 'cputype=host', 'flags=+aes,cputype=host'])
    expect(subjectsOf(rule, { ...vmInputs({ cpu }), ...mixed })).toEqual(['guest/100'])
})

test('ignores single nodes, offline nodes and unknown CPU models', () => {
  expect(subjectsOf(rule, { ...vmInputs({ cpu: 'host' }), ...singleNodeInputs })).toEqual([])
  for (const more of [{ state: 'offline' as const }, { cpuModel: null }, { ghost: true }]) {
    const nodes = testReading([node('alder'), node('birch', { cpuModel: 'Intel(R) N100', ...more })])
    expect(subjectsOf(rule, { ...vmInputs({ cpu: 'host' }), nodes })).toEqual([])
  }
})

test('ignores guests that cannot migrate anyway and containers', () => {
  expect(subjectsOf(rule, { ...vmInputs({ cpu: 'host', hostpci0: '0000:01:00.0' }), ...mixed })).toEqual([])
  expect(subjectsOf(rule, { ...containerInputs({ cpu: 'host' }), ...mixed })).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const cpu of malformedValues) expect(subjectsOf(rule, { ...vmInputs({ cpu }), ...mixed })).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, { ...vmInputs({ cpu: 'host' }, template), ...mixed })).toEqual(['guest/100'])
})
