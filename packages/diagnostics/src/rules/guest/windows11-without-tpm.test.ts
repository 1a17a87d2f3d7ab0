import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { findingsOf, subjectsOf } from '../../testing/inputs.ts'
import { windows11WithoutTpm as rule } from './windows11-without-tpm.ts'

test('accepts a guest with a TPM, and other systems', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'win11', tpmstate0: 'a:vm-100-disk-1,size=4M,version=v2.0' }))).toEqual([])
  for (const ostype of ['win10', 'l26', 'other']) expect(subjectsOf(rule, vmInputs({ ostype }))).toEqual([])
})

test('reports a guest without a TPM', () => {
  expect(findingsOf(rule, vmInputs({ ostype: 'win11' }))).toMatchObject([
    { severity: 'notice', subject: { id: '100' } },
  ])
})

test('ignores templates and odd input', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'win11' }, template))).toEqual([])
  for (const ostype of malformedValues) expect(subjectsOf(rule, vmInputs({ ostype }))).toEqual([])
})
