import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { subjectsOf } from '../../../testing/inputs.ts'
import { efiDiskMissing as rule } from './efi-disk-missing.ts'

test('accepts OVMF with an EFI disk, and SeaBIOS', () => {
  expect(subjectsOf(rule, vmInputs({ bios: 'ovmf', efidisk0: 'a:vm-100-disk-1,efitype=4m,size=4M' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ bios: 'seabios' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({}))).toEqual([])
})

test('reports OVMF without an EFI disk', () => {
  expect(subjectsOf(rule, vmInputs({ bios: 'ovmf' }))).toEqual(['guest/100'])
})

test('ignores templates and containers', () => {
  expect(subjectsOf(rule, vmInputs({ bios: 'ovmf' }, template))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ bios: 'ovmf', template: '1' }))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ bios: 'ovmf' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const bios of malformedValues) expect(subjectsOf(rule, vmInputs({ bios }))).toEqual([])
})
