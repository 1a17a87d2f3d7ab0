import type { BackupAttempt, BackupHistory, GuestBackup } from '@steward/contracts'
import { guestRow, storageRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { recentBackupsOf } from './recent-backups.ts'

const storages = ['pbs', 'nas', 'local'].map((id) => storageRow('alder', id, { content: ['backup'] }))
const backup = (more = {}) => ({ storage: 'local', takenAt: 500, verified: null, ...more }) as GuestBackup
const attempt = (state: BackupAttempt['state']) => ({ state, at: 700, storage: 'nas', upid: null, line: null })
const nasIsAway: BackupHistory['unlisted'] = [{ storage: 'nas', node: null, reason: 'unavailable', listedAt: null }]
const recent = (backups: GuestBackup[], attempts: BackupAttempt[] = [], unlisted: BackupHistory['unlisted'] = []) =>
  recentBackupsOf(guestRow(101), { guests: [{ vmid: 101, backups, attempts }], unlisted }, storages)

test('a backup counts on whichever of three storages it is', () => {
  expect(recent([backup()])).toEqual({ storages: ['local'], backups: [{ time: 500, storage: 'local' }], count: 1 })
})

test('damaged, failed and pruned backups fill no day', () => {
  expect(recent([backup({ verified: 'failed' })], [attempt('failed'), attempt('pruned')]).backups).toEqual([])
})

test('a storage that cannot be listed does not look empty', () => {
  expect(recent([], [], nasIsAway)).toMatchObject({ backups: null, count: null })
  expect(recent([backup()], [attempt('succeeded')], nasIsAway).backups).toMatchObject([{ time: 700 }, { time: 500 }])
})
