import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { diskCacheUnsafe as rule } from './disk-cache-unsafe.ts'

test('accepts other modes, and the default', () => {
  for (const cache of ['', ',cache=none', ',cache=writeback', ',cache=writethrough'])
    expect(subjectsOf(rule, vmInputs({ scsi0: `local-lvm:vm-100-disk-0${cache},size=8G` }))).toEqual([])
})

test('reports the mode unsafe', () => {
  const values = { scsi0: 'a:vm-100-disk-0,cache=unsafe', virtio1: 'a:vm-100-disk-1,cache=unsafe' }
  expect(paramsOf(rule, vmInputs(values))).toMatchObject({ guest: '100', name: 'guest-100', disks: 'scsi0, virtio1' })
})

test('ignores drives without the guest’s data and containers', () => {
  expect(subjectsOf(rule, vmInputs({ ide2: 'local:iso/a.iso,media=cdrom,cache=unsafe' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ide2: 'local-lvm:vm-100-cloudinit,media=cdrom,cache=unsafe' }))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ rootfs: 'a:vm-100-disk-0,cache=unsafe' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const scsi0 of malformedValues) expect(subjectsOf(rule, vmInputs({ scsi0 }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ scsi0: 'a:vm-100-disk-0,cache=unsafe' }, template))).toEqual(['guest/100'])
})
