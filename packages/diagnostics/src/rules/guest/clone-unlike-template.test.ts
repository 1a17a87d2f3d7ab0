import { expect, test } from 'vitest'
import { malformedValues, template } from '../../testing/guests.ts'
import { keyedTestReadings, config, guest, testReading, subjectsOf } from '../../testing/inputs.ts'
import { cloneUnlikeTemplate as rule } from './clone-unlike-template.ts'

const disk = { scsi0: 'local-lvm:base-900-disk-0/vm-100-disk-0,size=8G' }
const beside = (own: Record<string, string>, source: Record<string, string>) => ({
  guests: testReading([guest(100), guest(900, template)]),
  guestConfigs: keyedTestReadings({ 100: config(own), 900: config({ ...source, template: '1' }) }),
})

test('accepts the same hardware, even if it is written differently', () => {
  expect(subjectsOf(rule, beside({ ...disk, bios: 'ovmf' }, { bios: 'ovmf' }))).toEqual([])
  expect(subjectsOf(rule, beside({ ...disk, bios: 'seabios', machine: 'pc-i440fx-9.2' }, {}))).toEqual([])
  const controllers = [{ scsihw: 'virtio-scsi-single' }, { scsihw: 'virtio-scsi-pci' }] as const
  expect(subjectsOf(rule, beside({ ...disk, ...controllers[0] }, controllers[1]))).toEqual([])
})

test('reports another firmware, machine type or controller', () => {
  expect(subjectsOf(rule, beside(disk, { bios: 'ovmf' }))).toEqual(['guest/100'])
  expect(subjectsOf(rule, beside({ ...disk, machine: 'q35' }, {}))).toEqual(['guest/100'])
  expect(subjectsOf(rule, beside(disk, { scsihw: 'virtio-scsi-single' }))).toEqual(['guest/100'])
})

test('ignores clones with a disk of their own, and odd input', () => {
  expect(subjectsOf(rule, beside({ scsi0: 'local-lvm:vm-100-disk-0,size=8G' }, { bios: 'ovmf' }))).toEqual([])
  for (const scsi0 of malformedValues) expect(subjectsOf(rule, beside({ scsi0 }, { bios: 'ovmf' }))).toEqual([])
})
