import { expect, test } from 'vitest'
import { cloudInitVmInputs } from '../../testing/cloud-init.ts'
import { malformedValues, template, vmInputs } from '../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { cloudInitDiskTiny as rule } from './cloud-init-disk-tiny.ts'

const disk = (size: string) => `local-lvm:vm-100-disk-0,size=${size}`

test('accepts a disk from the minimum size on', () => {
  for (const size of ['32G', '4G', '4096M'])
    expect(subjectsOf(rule, cloudInitVmInputs({ scsi0: disk(size) }))).toEqual([])
})

test('reports a disk with the size of its image', () => {
  expect(paramsOf(rule, cloudInitVmInputs({ scsi0: disk('3G') }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disk: 'scsi0',
    size: 3,
  })
  expect(subjectsOf(rule, cloudInitVmInputs({ scsi0: disk('3584M') }))).toHaveLength(1)
})

test('only checks the boot disk', () => {
  const values = { scsi0: disk('32G'), scsi1: disk('1G') }
  expect(subjectsOf(rule, cloudInitVmInputs({ ...values, boot: 'order=scsi0' }))).toEqual([])
  expect(subjectsOf(rule, cloudInitVmInputs({ ...values, boot: 'order=net0;scsi1' }))).toHaveLength(1)
  expect(subjectsOf(rule, cloudInitVmInputs(values))).toEqual([])
})

test('ignores templates, and guests without a cloud-init drive', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ scsi0: disk('3G') }, template))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ scsi0: disk('3G') }))).toEqual([])
})

test('reports nothing for a missing size and malformed values', () => {
  expect(subjectsOf(rule, cloudInitVmInputs({ scsi0: 'local-lvm:vm-100-disk-0' }))).toEqual([])
  for (const size of [...malformedValues, '0'])
    expect(subjectsOf(rule, cloudInitVmInputs({ scsi0: disk(size) }))).toEqual([])
})
