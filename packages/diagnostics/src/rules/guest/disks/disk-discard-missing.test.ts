import { expect, test } from 'vitest'
import { containerInputs, malformedValues, template, vmInputs } from '../../../testing/guests.ts'
import { paramsOf, testReading, storage, subjectsOf } from '../../../testing/inputs.ts'
import { diskDiscardMissing as rule } from './disk-discard-missing.ts'

const storages = {
  storages: testReading([
    storage('alder', 'local-lvm'),
    storage('alder', 'nas', { kind: 'nfs' }),
    storage('birch', 'other'),
  ]),
}
const of = (scsi0: string, more = {}) => ({ ...vmInputs({ scsi0 }, more), ...storages })

test('accepts enabled discard, and storages without thin provisioning', () => {
  expect(subjectsOf(rule, of('local-lvm:vm-100-disk-0,discard=on'))).toEqual([])
  expect(subjectsOf(rule, of('nas:100/vm-100-disk-0.qcow2'))).toEqual([])
})

test('reports disabled discard on every type of thin storage', () => {
  expect(paramsOf(rule, of('local-lvm:vm-100-disk-0'))).toMatchObject({
    guest: '100',
    name: 'guest-100',
    disks: 'scsi0',
  })
  expect(subjectsOf(rule, of('local-lvm:vm-100-disk-0,discard=ignore'))).toHaveLength(1)
  for (const kind of ['zfspool', 'rbd'])
    expect(
      subjectsOf(rule, { ...of('x:vm-100-disk-0'), storages: testReading([storage('alder', 'x', { kind })]) }),
    ).toHaveLength(1)
})

test('ignores TPM, EFI and cloud-init drives, unused disks and containers', () => {
  const values = {
    tpmstate0: 'local-lvm:vm-100-disk-1,size=4M,version=v2.0',
    efidisk0: 'local-lvm:vm-100-disk-2,size=4M',
    ide2: 'local-lvm:vm-100-cloudinit,media=cdrom',
    unused0: 'local-lvm:vm-100-disk-3',
  }
  expect(subjectsOf(rule, { ...vmInputs(values), ...storages })).toEqual([])
  expect(subjectsOf(rule, { ...containerInputs({ rootfs: 'local-lvm:vm-100-disk-0' }), ...storages })).toEqual([])
})

test('reports nothing for unknown storages, unknown types and malformed values', () => {
  expect(subjectsOf(rule, of('other:vm-100-disk-0'))).toEqual([])
  const unknown = { storages: testReading([storage('alder', 'local-lvm', { kind: null })]) }
  expect(subjectsOf(rule, { ...of('local-lvm:vm-100-disk-0'), ...unknown })).toEqual([])
  for (const scsi0 of malformedValues) expect(subjectsOf(rule, of(scsi0))).toEqual([])
})

test('reports a template too', () => {
  expect(subjectsOf(rule, of('local-lvm:base-100-disk-0', template))).toEqual(['guest/100'])
})
