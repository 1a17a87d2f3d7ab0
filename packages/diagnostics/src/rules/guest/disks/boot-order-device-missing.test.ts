import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { findingsOf, subjectsOf } from '../../../testing/inputs.ts'
import { bootOrderDeviceMissing as rule } from './boot-order-device-missing.ts'

const scsi0 = 'local-lvm:vm-100-disk-0'

test('accepts an order whose devices all exist', () => {
  const values = { scsi0, net0: 'virtio=BC:24:11:00:00:01', ide2: 'none,media=cdrom', boot: 'order=scsi0;ide2;net0' }
  expect(subjectsOf(rule, vmInputs(values))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ scsi0 }))).toEqual([])
})

test('reports a missing device, with a higher severity if no other one can boot', () => {
  expect(findingsOf(rule, vmInputs({ scsi0, boot: 'order=scsi0;net0' }))).toMatchObject([
    { severity: 'notice', params: { guest: '100', devices: 'net0' } },
  ])
  expect(findingsOf(rule, vmInputs({ virtio0: scsi0, boot: 'order=scsi0' }))).toMatchObject([{ severity: 'warning' }])
})

test('ignores odd input', () => {
  for (const boot of malformedValues) expect(subjectsOf(rule, vmInputs({ boot }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ scsi0, boot: 'order=;;<b>;scsi0' }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs({ boot: 'order=scsi0' }, template))).toEqual(['guest/100'])
})
