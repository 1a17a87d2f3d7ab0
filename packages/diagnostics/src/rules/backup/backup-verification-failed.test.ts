import { expect, test } from 'vitest'
import { keyedTestReadings, guest, paramsOf, testReading, storage, subjectsOf } from '../../testing/inputs.ts'
import { backupVerificationFailed } from './backup-verification-failed.ts'

const broken = (vmid: number | null, volid = `pbs:backup/vm/${vmid}/2026-11-02T01:30:00Z`) => ({
  volid,
  vmid,
  takenAt: 1_790_000_000,
})
const facts = (...backups: ReturnType<typeof broken>[]) => ({
  guests: testReading([guest(101, { name: 'web' })]),
  storages: testReading(['alder', 'birch'].map((node) => storage(node, 'pbs', { kind: 'pbs', shared: true }))),
  brokenBackups: keyedTestReadings({ pbs: backups }),
})

test('accepts a storage without damaged backups', () => {
  expect(subjectsOf(backupVerificationFailed, facts())).toEqual([])
})
test('reports one problem for a shared storage, with the names of its guests', () => {
  const found = facts(broken(101), broken(101, 'pbs:backup/vm/101/older'), broken(250))
  expect(subjectsOf(backupVerificationFailed, found)).toEqual(['storage/pbs'])
  expect(paramsOf(backupVerificationFailed, found)).toMatchObject({ storage: 'pbs', count: 3, guests: '250, web' })
})
test('shows "?" for the guest of a backup without an owner', () => {
  expect(paramsOf(backupVerificationFailed, facts(broken(null)))).toMatchObject({ guests: '?' })
})
