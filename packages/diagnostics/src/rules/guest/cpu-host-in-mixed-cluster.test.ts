import { expect, test } from 'vitest'
import { alone, ct, odd, template, together, vm } from '../../testing/guests.ts'
import { node, read, subjectsOf } from '../../testing/inputs.ts'
import { cpuHostInMixedCluster as rule } from './cpu-host-in-mixed-cluster.ts'

const mixed = { nodes: read([node('alder'), node('birch', { cpuModel: 'Intel(R) N100' })]) }

test('accepts other types, and host if all CPUs are the same', () => {
  expect(subjectsOf(rule, { ...vm({ cpu: 'x86-64-v2-AES' }), ...mixed })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cpu: 'host' }), ...together })).toEqual([])
})

test('reports host if the CPUs differ, in both spellings', () => {
  for (const cpu of ['host', 'host,flags=+aes', 'cputype=host', 'flags=+aes,cputype=host'])
    expect(subjectsOf(rule, { ...vm({ cpu }), ...mixed })).toEqual(['guest/100'])
})

test('ignores single nodes, offline nodes and unknown CPU models', () => {
  expect(subjectsOf(rule, { ...vm({ cpu: 'host' }), ...alone })).toEqual([])
  for (const more of [{ state: 'offline' as const }, { cpuModel: null }, { ghost: true }]) {
    const nodes = read([node('alder'), node('birch', { cpuModel: 'Intel(R) N100', ...more })])
    expect(subjectsOf(rule, { ...vm({ cpu: 'host' }), nodes })).toEqual([])
  }
})

test('ignores guests that cannot migrate anyway, templates and containers', () => {
  expect(subjectsOf(rule, { ...vm({ cpu: 'host', hostpci0: '0000:01:00.0' }), ...mixed })).toEqual([])
  expect(subjectsOf(rule, { ...vm({ cpu: 'host' }, template), ...mixed })).toEqual([])
  expect(subjectsOf(rule, { ...ct({ cpu: 'host' }), ...mixed })).toEqual([])
})

test('handles odd input', () => {
  for (const cpu of odd) expect(subjectsOf(rule, { ...vm({ cpu }), ...mixed })).toEqual([])
})
