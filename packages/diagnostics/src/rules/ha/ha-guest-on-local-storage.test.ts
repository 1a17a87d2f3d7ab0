import { expect, test } from 'vitest'
import type { ReplicationJob } from '../../engine/rule-input.ts'
import { haServiceRow } from '../../testing/ha.ts'
import { keyedTestReadings, config, guest, paramsOf, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { haGuestOnLocalStorage } from './ha-guest-on-local-storage.ts'

const facts = (values: Record<string, string>, jobs: ReplicationJob[] = [], nodes = ['alder', 'birch']) => ({
  ha: testReading([haServiceRow(510)]),
  guests: testReading([guest(510)]),
  guestConfigs: keyedTestReadings({ 510: config(values) }),
  storages: testReading(
    nodes.flatMap((name) => [storage(name, 'local-lvm'), storage(name, 'nas', { shared: true, kind: 'nfs' })]),
  ),
  nodeReplication: keyedTestReadings<readonly ReplicationJob[]>({ alder: jobs }),
})
const local = { scsi0: 'local-lvm:vm-510-disk-0,size=32G' }

test('accepts a disk on shared storage', () => {
  expect(subjectsOf(haGuestOnLocalStorage, facts({ scsi0: 'nas:510/vm-510-disk-0.qcow2,size=32G' }))).toEqual([])
})

test('reports a disk on local storage', () => {
  expect(paramsOf(haGuestOnLocalStorage, facts(local))).toMatchObject({ guest: '510', storages: 'local-lvm', disks: 1 })
})

test('accepts a replicated guest while its job works, because the other node has a copy', () => {
  expect(subjectsOf(haGuestOnLocalStorage, facts(local, [{ id: '510-0' }]))).toEqual([])
  expect(subjectsOf(haGuestOnLocalStorage, facts(local, [{ id: '510-0', guest: 510 }]))).toEqual([])
  expect(subjectsOf(haGuestOnLocalStorage, facts(local, [{ id: '510-0', disable: 1 }]))).toHaveLength(1)
})

test('ignores CD drives, cloud-init drives and unused disks', () => {
  const values = {
    scsi0: 'nas:510/vm-510-disk-0.qcow2',
    ide2: 'local-lvm:vm-510-cloudinit,media=cdrom',
    ide0: 'none,media=cdrom',
    unused0: 'local-lvm:vm-510-disk-1',
  }
  expect(subjectsOf(haGuestOnLocalStorage, facts(values))).toEqual([])
})

test('reports nothing for unlisted storages, single nodes and missing configurations', () => {
  expect(subjectsOf(haGuestOnLocalStorage, facts({ scsi0: 'gone:vm-510-disk-0' }))).toEqual([])
  expect(subjectsOf(haGuestOnLocalStorage, facts(local, [], ['alder']))).toEqual([])
  expect(subjectsOf(haGuestOnLocalStorage, { ...facts(local), guestConfigs: keyedTestReadings({}) })).toEqual([])
})
