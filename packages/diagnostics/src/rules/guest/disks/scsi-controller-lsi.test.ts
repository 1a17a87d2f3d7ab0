import { expect, test } from 'vitest'
import { malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, subjectsOf } from '../../../testing/inputs.ts'
import { scsiControllerLsi as rule } from './scsi-controller-lsi.ts'

const base = { ostype: 'l26', scsi0: 'local-lvm:vm-100-disk-0,size=8G' }

test('accepts other controllers', () => {
  for (const scsihw of ['virtio-scsi-single', 'virtio-scsi-pci', 'pvscsi', 'megasas'])
    expect(subjectsOf(rule, vmInputs({ ...base, scsihw }))).toEqual([])
})

test('reports LSI, which is also the default', () => {
  expect(paramsOf(rule, vmInputs({ ...base, scsihw: 'lsi' }))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'scsi0',
  })
  expect(subjectsOf(rule, vmInputs({ ...base, scsihw: 'lsi53c810' }))).toHaveLength(1)
  expect(subjectsOf(rule, vmInputs(base))).toHaveLength(1)
})

test('ignores controllers without disks and unknown systems', () => {
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26', virtio0: 'local-lvm:vm-100-disk-0' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ostype: 'l26', scsi1: 'local:iso/a.iso,media=cdrom' }))).toEqual([])
  expect(subjectsOf(rule, vmInputs({ ...base, ostype: 'other' }))).toEqual([])
})

test('reports nothing for malformed values', () => {
  for (const scsihw of malformedValues) expect(subjectsOf(rule, vmInputs({ ...base, scsihw }))).toEqual([])
  for (const scsi0 of malformedValues) expect(subjectsOf(rule, vmInputs({ ostype: 'l26', scsi0 }))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, vmInputs(base, template))).toEqual(['guest/100'])
})
