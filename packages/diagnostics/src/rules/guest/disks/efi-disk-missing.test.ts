import { expect, test } from 'vitest'
import { ct, odd, template, vm } from '../../../testing/guests.ts'
import { subjectsOf } from '../../../testing/inputs.ts'
import { efiDiskMissing as rule } from './efi-disk-missing.ts'

test('accepts OVMF with an EFI disk, and SeaBIOS', () => {
  expect(subjectsOf(rule, vm({ bios: 'ovmf', efidisk0: 'a:vm-100-disk-1,efitype=4m,size=4M' }))).toEqual([])
  expect(subjectsOf(rule, vm({ bios: 'seabios' }))).toEqual([])
  expect(subjectsOf(rule, vm({}))).toEqual([])
})

test('reports OVMF without an EFI disk', () => {
  expect(subjectsOf(rule, vm({ bios: 'ovmf' }))).toEqual(['guest/100'])
})

test('ignores templates and containers', () => {
  expect(subjectsOf(rule, vm({ bios: 'ovmf' }, template))).toEqual([])
  expect(subjectsOf(rule, vm({ bios: 'ovmf', template: '1' }))).toEqual([])
  expect(subjectsOf(rule, ct({ bios: 'ovmf' }))).toEqual([])
})

test('handles odd input', () => {
  for (const bios of odd) expect(subjectsOf(rule, vm({ bios }))).toEqual([])
})
