import { expect, test } from 'vitest'
import { ct, template, vm } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cpuKvm64 as rule } from './cpu-kvm64.ts'

test('accepts every other type', () => {
  for (const cpu of ['host', 'x86-64-v2-AES', 'cputype=x86-64-v3']) expect(subjectsOf(rule, vm({ cpu }))).toEqual([])
})

test('reports kvm64, which is also the default', () => {
  expect(subjectsOf(rule, vm({ cpu: 'kvm64' }))).toEqual(['guest/100'])
  expect(subjectsOf(rule, vm({ cpu: 'cputype=kvm64,flags=+aes' }))).toHaveLength(1)
  expect(subjectsOf(rule, vm({}))).toHaveLength(1)
  expect(subjectsOf(rule, vm({ cpu: 'flags=+aes' }))).toHaveLength(1)
})

test('ignores ARM, guests without KVM, types set in args, containers and templates', () => {
  expect(subjectsOf(rule, vm({ arch: 'aarch64' }))).toEqual([])
  expect(subjectsOf(rule, vm({ kvm: '0' }))).toEqual([])
  expect(subjectsOf(rule, vm({ args: '-cpu Haswell-noTSX' }))).toEqual([])
  expect(subjectsOf(rule, ct({}))).toEqual([])
  expect(subjectsOf(rule, vm({}, template))).toEqual([])
})

test('treats garbage as another type', () => {
  expect(subjectsOf(rule, vm({ cpu: '<b>' }))).toEqual([])
})
