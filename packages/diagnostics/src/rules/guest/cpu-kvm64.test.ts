import { expect, test } from 'vitest'
import { containerInputs, template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cpuKvm64 as rule } from './cpu-kvm64.ts'

test('accepts every other type', () => {
  for (const cpu of ['host', 'x86-64-v2-AES', 'cputype=x86-64-v3'])
    expect(subjectsOf(rule, vmInputs({ cpu }))).toEqual([])
})

test('reports kvm64, which is also the default', () => {
  expect(subjectsOf(rule, vmInputs({ cpu: 'kvm64' }))).toEqual(['guest/100'])
  expect(subjectsOf(rule, vmInputs({ cpu: 'cputype=kvm64,flags=+aes' }))).toHaveLength(1)
  expect(subjectsOf(rule, vmInputs({}))).toHaveLength(1)
  expect(subjectsOf(rule, vmInputs({ cpu: 'flags=+aes' }))).toHaveLength(1)
})

test('ignores ARM, guests without KVM, types set in args and containers', () => {
  expect(subjectsOf(rule, vmInputs({ arch: 'aarch64' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ kvm: '0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ args: '-cpu Haswell-noTSX' }))).toEqual([])
  expect(subjectsOf(rule, containerInputs({}))).toEqual([])
})

test('treats garbage as another type', () => {
  expect(subjectsOf(rule, vmInputs({ cpu: '<b>' }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({}, template))).toEqual(['guest/100'])
})
