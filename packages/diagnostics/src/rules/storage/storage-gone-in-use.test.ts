import { expect, test } from 'vitest'
import { keyedTestReadings, config, guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { storageGoneInUse } from './storage-gone-in-use.ts'

const facts = (isGone: boolean, line: string) => ({
  guests: testReading([guest(101)]),
  guestConfigs: keyedTestReadings({ 101: config({ ide2: line }) }),
  goneStorages: testReading(isGone ? ['old-nas'] : []),
})

test('accepts existing storages, and removed ones that are not used', () => {
  expect(subjectsOf(storageGoneInUse, facts(false, 'old-nas:iso/debian.iso,media=cdrom'))).toEqual([])
  expect(subjectsOf(storageGoneInUse, facts(true, 'tank:iso/debian.iso,media=cdrom'))).toEqual([])
})

test('reports a CD as well as a disk, because both prevent a start', () => {
  const found = facts(true, 'old-nas:iso/debian.iso,media=cdrom')
  expect(subjectsOf(storageGoneInUse, found)).toEqual(['guest/101'])
  expect(paramsOf(storageGoneInUse, found)).toMatchObject({ storage: 'old-nas', drive: 'ide2' })
})

test('reports nothing for an empty drive and a path on the node', () => {
  expect(subjectsOf(storageGoneInUse, facts(true, 'none,media=cdrom'))).toEqual([])
  expect(subjectsOf(storageGoneInUse, facts(true, '/dev/sr0,media=cdrom'))).toEqual([])
})
