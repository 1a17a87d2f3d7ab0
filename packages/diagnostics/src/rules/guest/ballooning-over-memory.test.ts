import { expect, test } from 'vitest'
import { ct, odd, vm } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { ballooningOverMemory as rule } from './ballooning-over-memory.ts'

test('accepts a minimum up to the memory, and disabled ballooning', () => {
  for (const balloon of ['2048', '4096', '0']) expect(subjectsOf(rule, vm({ balloon }))).toEqual([])
  expect(subjectsOf(rule, vm({}))).toEqual([])
})

test('reports a minimum above the memory', () => {
  expect(paramsOf(rule, vm({ balloon: '4097' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    balloon: 4097,
    memory: 4096,
  })
  expect(subjectsOf(rule, vm({ balloon: '4097', memory: 'current=4096' }))).toHaveLength(1)
})

test('ignores containers', () => {
  expect(subjectsOf(rule, ct({ balloon: '9999' }))).toEqual([])
})

test('handles odd input', () => {
  for (const balloon of odd) expect(subjectsOf(rule, vm({ balloon }))).toEqual([])
  for (const memory of odd) expect(subjectsOf(rule, vm({ balloon: '9999', memory }))).toEqual([])
})
