import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { diskExcludedFromBackup as rule } from './disk-excluded-from-backup.ts'

test('accepts disks that are included by default or by setting', () => {
  expect(subjectsOf(rule, vmInputs({ scsi0: 'a:vm-100-disk-0', scsi1: 'a:vm-100-disk-1,backup=1' }))).toEqual([])
  expect(
    subjectsOf(rule, containerInputs({ rootfs: 'a:vm-100-disk-0', mp0: 'a:vm-100-disk-1,mp=/srv,backup=1' })),
  ).toEqual([])
})

test('reports a disk that is excluded by setting, and a mount point that is excluded by default', () => {
  expect(paramsOf(rule, vmInputs({ scsi1: 'a:vm-100-disk-1,backup=0' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'scsi1',
  })
  expect(paramsOf(rule, containerInputs({ mp0: 'a:vm-100-disk-1,mp=/srv' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'mp0',
  })
})

test('ignores root disks, directories of the node, cloud-init and CD drives, and templates', () => {
  expect(subjectsOf(rule, containerInputs({ rootfs: 'a:vm-100-disk-0', mp0: '/srv/media,mp=/media' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ide2: 'a:vm-100-cloudinit,media=cdrom,backup=0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ide2: 'local:iso/a.iso,media=cdrom,backup=0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ scsi1: 'a:vm-100-disk-1,backup=0' }, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const value of malformedValues) expect(subjectsOf(rule, vmInputs({ scsi0: value }))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, containerInputs({ mp0: value }))).toEqual([])
})
