import { expect, test } from 'vitest'
import { cloudInitVmInputs, cloudInitDrive } from '../../testing/cloud-init.ts'
import { malformedValues, template } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitOnIdeWithOvmf as rule } from './cloud-init-on-ide-with-ovmf.ts'

test('accepts SeaBIOS, and other buses', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({}))).toEqual([])
  expect(
    subjectsOf(rule, cloudInitVmInputs({ bios: 'ovmf', ide2: 'none,media=cdrom', scsi1: cloudInitDrive.ide2 })),
  ).toEqual([])
})

test('reports a drive on IDE with OVMF', () => {
  expect(paramsOf(rule, cloudInitVmInputs({ bios: 'ovmf' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    drive: 'ide2',
  })
  expect(subjectsOf(rule, cloudInitVmInputs({ bios: 'ovmf', machine: 'q35' }))).toHaveLength(1)
})

test('ignores odd input', () => {
  for (const bios of malformedValues) expect(subjectsOf(rule, cloudInitVmInputs({ bios }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ bios: 'ovmf' }, template))).toEqual(['guest/100'])
})
