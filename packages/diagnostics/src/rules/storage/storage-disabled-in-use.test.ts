import { expect, test } from 'vitest'
import {
  keyedTestReadings,
  config,
  guest,
  now,
  paramsOf,
  storage,
  testReading,
  subjectsOf,
} from '../../testing/inputs.ts'
import { storageDisabledInUse } from './storage-disabled-in-use.ts'

const facts = (disable: number | undefined, disk: string) => ({
  storageConfig: testReading([{ storage: 'old', type: 'dir', disable }]),
  guests: testReading([guest(101)]),
  guestConfigs: keyedTestReadings({ 101: config({ scsi0: disk }) }),
})

test('accepts enabled storages, and disabled ones without disks', () => {
  expect(subjectsOf(storageDisabledInUse, facts(undefined, 'old:101/vm-101-disk-0.qcow2'))).toEqual([])
  expect(subjectsOf(storageDisabledInUse, facts(1, 'tank:vm-101-disk-0'))).toEqual([])
})

test('reports a disabled storage with a disk', () => {
  expect(subjectsOf(storageDisabledInUse, facts(1, 'old:101/vm-101-disk-0.qcow2'))).toEqual(['storage/old'])
  expect(paramsOf(storageDisabledInUse, facts(1, 'old:101/vm-101-disk-0.qcow2'))).toMatchObject({
    count: 1,
    first: '101',
  })
})

test('reports an ISO image in a drive, which also prevents the start, and ignores empty lines', () => {
  expect(subjectsOf(storageDisabledInUse, facts(1, 'old:iso/x.iso,media=cdrom'))).toEqual(['storage/old'])
  expect(subjectsOf(storageDisabledInUse, facts(1, ''))).toEqual([])
})

test('accepts a storage that PVE has listed again since its settings were read', () => {
  const listedAt = (readAt: number) =>
    subjectsOf(storageDisabledInUse, {
      ...facts(1, 'old:vm-101-disk-0'),
      storages: { ...testReading([storage('alder', 'old')]), readAt },
    })
  expect(listedAt(now)).toEqual([])
  expect(listedAt(now - 60)).toEqual(['storage/old'])
})
