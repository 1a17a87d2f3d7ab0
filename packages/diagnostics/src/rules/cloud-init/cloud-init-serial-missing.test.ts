import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { subjectsOf } from '../../testing/inputs.ts'
import { cloudInitSerialMissing as rule } from './cloud-init-serial-missing.ts'

test('accepts any serial port', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ serial0: 'socket' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ serial1: '/dev/ttyS0' }))).toEqual([])
})

test('reports a guest without one', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({}))).toEqual(['guest/100'])
})

test('ignores guests without a cloud-init drive and Windows', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ostype: 'win11' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const ostype of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ ostype }))).toEqual([])
  for (const ide2 of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ ide2 }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({}, template))).toEqual(['guest/100'])
})
