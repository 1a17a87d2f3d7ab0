import { expect, test } from 'vitest'
import { containerInputs, malformedValues, vmInputs } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { ballooningOverMemory as rule } from './ballooning-over-memory.ts'

test('accepts a minimum up to the memory, and disabled ballooning', () => {
  for (const balloon of ['2048', '4096', '0']) expect(subjectsOf(rule, vmInputs({ balloon }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
})

test('reports a minimum above the memory', () => {
  expect(paramsOf(rule, vmInputs({ balloon: '4097' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    balloon: 4097,
    memory: 4096,
  })
  expect(subjectsOf(rule, vmInputs({ balloon: '4097', memory: 'current=4096' }))).toHaveLength(1)
})

test('ignores containers', () => {
  expect(subjectsOf(rule, containerInputs({ balloon: '9999' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const balloon of malformedValues) expect(subjectsOf(rule, vmInputs({ balloon }))).toEqual([])
  for (const memory of malformedValues) expect(subjectsOf(rule, vmInputs({ balloon: '9999', memory }))).toEqual([])
})
