import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { socketsMany as rule } from './sockets-many.ts'

test('accepts one socket, which is also the default', () => {
  expect(subjectsOf(rule, vmInputs({ sockets: '1' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
})

test('reports several sockets without NUMA', () => {
  expect(paramsOf(rule, vmInputs({ sockets: '2' }))).toMatchObject({ guest: '100', name: 'guest-100', sockets: 2 })
  expect(subjectsOf(rule, vmInputs({ sockets: '4', numa: '0' }))).toHaveLength(1)
})

test('ignores guests with NUMA, for which sockets matter', () => {
  expect(subjectsOf(rule, vmInputs({ sockets: '2', numa: '1' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const sockets of malformedValues) expect(subjectsOf(rule, vmInputs({ sockets }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ sockets: '2' }, template))).toEqual(['guest/100'])
})
