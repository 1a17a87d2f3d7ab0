import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { diskIothreadIneffective as rule } from './disk-iothread-ineffective.ts'

const scsi0 = 'local-lvm:vm-100-disk-0,iothread=1,size=8G'

test('accepts the option with the right controller, and disks without it', () => {
  expect(subjectsOf(rule, vmInputs({ scsi0, scsihw: 'virtio-scsi-single' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ scsi0: 'a:vm-100-disk-0,iothread=0', scsihw: 'lsi' }))).toEqual([])
})

test('reports it with another controller, and with the default one', () => {
  expect(paramsOf(rule, vmInputs({ scsi0, scsihw: 'virtio-scsi-pci' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'scsi0',
  })
  expect(subjectsOf(rule, vmInputs({ scsi0 }))).toHaveLength(1)
})

test('ignores VirtIO disks, which need no controller', () => {
  expect(subjectsOf(rule, vmInputs({ virtio0: scsi0, scsihw: 'lsi' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const value of malformedValues) expect(subjectsOf(rule, vmInputs({ scsi0: value }))).toEqual([])
  for (const value of malformedValues)
    expect(subjectsOf(rule, vmInputs({ scsi0: `a:vm-100-disk-0,iothread=${value}` }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ scsi0 }, template))).toEqual(['guest/100'])
})
