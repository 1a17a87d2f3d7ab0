import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { bootOrderWithoutDisk as rule } from './boot-order-without-disk.ts'

const base = { scsi0: 'local-lvm:vm-100-disk-0', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }

test('accepts an order with a disk, a missing order, and the old format', () => {
  expect(subjectsOf(rule, vmInputs({ ...base, boot: 'order=net0;scsi0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs(base))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ...base, boot: 'cdn', bootdisk: 'scsi0' }))).toEqual([])
})

test('reports an empty order, and one with only the network or a CD', () => {
  expect(paramsOf(rule, vmInputs({ ...base, boot: 'order=net0' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'scsi0',
  })
  expect(subjectsOf(rule, vmInputs({ ...base, boot: 'order=' }))).toHaveLength(1)
  const cd = { ide2: 'local:iso/a.iso,media=cdrom', boot: 'order=ide2' }
  expect(subjectsOf(rule, vmInputs({ ...base, ...cd }))).toHaveLength(1)
})

test('ignores guests without disks, passed-through disks, missing devices and containers', () => {
  expect(subjectsOf(rule, vmInputs({ net0: base.net0, boot: 'order=net0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ...base, hostpci0: '0000:01:00.0', boot: 'order=hostpci0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ...base, boot: 'order=scsi9' }))).toEqual([])
  expect(subjectsOf(rule, containerInputs({ ...base, boot: 'order=net0' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const boot of malformedValues) expect(subjectsOf(rule, vmInputs({ ...base, boot }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ ...base, boot: 'order=net0' }, template))).toEqual(['guest/100'])
})
