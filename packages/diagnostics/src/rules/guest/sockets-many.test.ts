import { expect, test } from 'vitest'
import { odd, template, vm } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { socketsMany as rule } from './sockets-many.ts'

test('accepts one socket, which is also the default', () => {
  expect(subjectsOf(rule, vm({ sockets: '1' }))).toEqual([])
  expect(subjectsOf(rule, vm({}))).toEqual([])
})

test('reports several sockets without NUMA', () => {
  expect(paramsOf(rule, vm({ sockets: '2' }))).toMatchObject({ guest: '100', name: 'guest-100', sockets: 2 })
  expect(subjectsOf(rule, vm({ sockets: '4', numa: '0' }))).toHaveLength(1)
})

test('ignores guests with NUMA, for which sockets matter, and templates', () => {
  expect(subjectsOf(rule, vm({ sockets: '2', numa: '1' }))).toEqual([])
  expect(subjectsOf(rule, vm({ sockets: '2' }, template))).toEqual([])
})

test('handles odd input', () => {
  for (const sockets of odd) expect(subjectsOf(rule, vm({ sockets }))).toEqual([])
})
