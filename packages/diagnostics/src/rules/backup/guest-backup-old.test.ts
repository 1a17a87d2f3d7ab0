import { expect, test } from 'vitest'
import type { BackupJob } from '../../engine/rule-input.ts'
import { backupInputs } from '../../testing/backups.ts'
import { keyedTestReadings, findingsOf, guest, now, testReading } from '../../testing/inputs.ts'
import { guestBackupOld } from './guest-backup-old.ts'

const ago = (days: number) => [{ vmid: 101, takenAt: now - days * 86_400 - 60 }]
const found = (backups: Record<string, ReturnType<typeof ago>>, job: Partial<BackupJob> = {}) =>
  findingsOf(guestBackupOld, {
    ...backupInputs([], { defaultStorages: new Map([['alder', 'pbs']]) }),
    guests: testReading([guest(101, { node: 'alder' })]),
    backupJobs: testReading([{ id: 'nightly', schedule: '02:00', storage: 'pbs', all: 1, ...job }]),
    newestBackups: keyedTestReadings(backups),
  })

test('reports a guest in a job whose newest backup is old', () => {
  expect(found({ pbs: ago(427) })).toMatchObject([{ subject: { id: '101' }, params: { days: 427, job: 'nightly' } }])
  expect(found({ 'alder/local': ago(30) }, { storage: 'local' })).toHaveLength(1)
})

test('a job without a storage uses the default of the node', () => {
  expect(found({ pbs: ago(30) }, { storage: undefined })).toHaveLength(1)
})

test('a recent backup on any storage counts', () => {
  expect(found({ pbs: ago(1) })).toEqual([])
  expect(found({ pbs: ago(427), 'alder/local': ago(2) })).toEqual([])
})

test('allows for a job that runs rarely', () => {
  for (const schedule of ['monthly', '*-*-01 03:00', 'sat *-1..7 15:00']) {
    expect(found({ pbs: ago(35) }, { schedule })).toEqual([])
    expect(found({ pbs: ago(45) }, { schedule })).toHaveLength(1)
  }
})

test('says nothing without a job, without a backup, or while the storage of the job is unread', () => {
  expect(found({ pbs: ago(427) }, { exclude: '100,101' })).toEqual([])
  expect(found({ pbs: [] })).toEqual([])
  expect(found({ 'alder/local': ago(427) })).toEqual([])
})
