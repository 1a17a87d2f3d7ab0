import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { diskUnused as rule } from './disk-unused.ts'

test('accepts guests without unused disks', () => {
  expect(subjectsOf(rule, vmInputs({ scsi0: 'local-lvm:vm-100-disk-0' }))).toEqual([])
})

test('reports detached disks, also of containers', () => {
  const unused = { unused0: 'local-lvm:vm-100-disk-1', unused1: 'nas:100/vm-100-disk-2.qcow2' }
  expect(paramsOf(rule, vmInputs(unused))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'unused0, unused1',
    count: 2,
  })
  expect(subjectsOf(rule, containerInputs({ unused0: 'local-lvm:vm-100-disk-1' }))).toEqual(['guest/100'])
})

test('ignores TPM, EFI and cloud-init drives, and templates', () => {
  const values = {
    tpmstate0: 'local-lvm:vm-100-disk-1,size=4M',
    efidisk0: 'local-lvm:vm-100-disk-2,size=4M',
    ide2: 'local-lvm:vm-100-cloudinit,media=cdrom',
    unused0: 'local-lvm:vm-100-cloudinit',
  }
  expect(subjectsOf(rule, vmInputs(values))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ unused0: 'local-lvm:vm-100-disk-1' }, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const unused0 of malformedValues) expect(subjectsOf(rule, vmInputs({ unused0 }))).toEqual([])
})
