import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { diskOnIde as rule } from './disk-on-ide.ts'

const disk = 'local-lvm:vm-100-disk-0,size=8G'

test('accepts other buses', () => {
  for (const key of ['scsi0', 'virtio0', 'sata0'])
    expect(subjectsOf(rule, vmInputs({ ostype: 'l26', [key]: disk }))).toEqual([])
})

test('reports a data disk on IDE', () => {
  expect(paramsOf(rule, vmInputs({ ostype: 'l26', ide0: disk }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'ide0',
  })
})

test('ignores CD and cloud-init drives, systems that may need IDE, and templates', () => {
  const values = {
    ide0: 'none,media=cdrom',
    ide1: 'local:iso/debian.iso,media=cdrom,size=600M',
    ide2: 'local-lvm:vm-100-cloudinit,media=cdrom',
    ide3: 'cdrom,media=cdrom',
  }
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26', ...values }))).toEqual([])
  for (const ostype of ['win10', 'wxp', 'other']) expect(subjectsOf(rule, vmInputs({ ostype, ide0: disk }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ide0: disk }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26', ide0: disk }, template))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const ide0 of malformedValues) expect(subjectsOf(rule, vmInputs({ ostype: 'l26', ide0 }))).toEqual([])
})
