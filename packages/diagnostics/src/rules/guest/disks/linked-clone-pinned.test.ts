import { expect, test } from 'vitest'
import {
  singleNodeInputs,
  containerInputs,
  malformedValues,
  template,
  twoNodeInputs,
  vmInputs,
} from '../../../testing/guests.ts'
import { paramsOf, testReading, storage, subjectsOf } from '../../../testing/inputs.ts'
import { linkedClonePinned as rule } from './linked-clone-pinned.ts'

const storages = {
  storages: testReading([
    storage('alder', 'zfs', { kind: 'zfspool' }),
    storage('alder', 'local', { kind: 'dir' }),
    storage('alder', 'nas', { kind: 'nfs', shared: true }),
  ]),
}
const of = (scsi0: string, more = {}) => ({ ...vmInputs({ scsi0 }, more), ...storages, ...twoNodeInputs })

test('accepts full clones, and linked clones on shared storage', () => {
  expect(subjectsOf(rule, of('zfs:vm-100-disk-0,size=8G'))).toEqual([])
  expect(subjectsOf(rule, of('nas:900/base-900-disk-0.qcow2/100/vm-100-disk-0.qcow2'))).toEqual([])
})

test('reports a linked clone on local storage', () => {
  const params = { guest: '100', name: 'guest-100', disks: 'scsi0', node: 'alder' }
  expect(paramsOf(rule, of('zfs:base-900-disk-0/vm-100-disk-0,size=8G'))).toMatchObject(params)
  expect(subjectsOf(rule, of('local:900/base-900-disk-0.qcow2/100/vm-100-disk-0.qcow2'))).toHaveLength(1)
  const container = containerInputs({ rootfs: 'zfs:basevol-901-disk-0/subvol-100-disk-0,size=8G' })
  expect(subjectsOf(rule, { ...container, ...storages, ...twoNodeInputs })).toHaveLength(1)
})

test('ignores single nodes and the template itself', () => {
  expect(subjectsOf(rule, { ...of('zfs:base-900-disk-0/vm-100-disk-0'), ...singleNodeInputs })).toEqual([])
  expect(subjectsOf(rule, of('zfs:base-100-disk-0', template))).toEqual([])
  expect(subjectsOf(rule, of('zfs:base-100-disk-0'))).toEqual([])
})

test('reports nothing for unknown storages and malformed values', () => {
  expect(subjectsOf(rule, of('gone:base-900-disk-0/vm-100-disk-0'))).toEqual([])
  for (const value of malformedValues) expect(subjectsOf(rule, of(value))).toEqual([])
})
