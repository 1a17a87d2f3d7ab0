import { expect, test } from 'vitest'
import type { NewestBackups } from '../../engine/rule-input.ts'
import { keyedTestReadings, findingsOf, guest, now, testReading } from '../../testing/inputs.ts'
import { formerBackupsUnprotected } from './former-backups-unprotected.ts'

const former = (unprotected: number, prunable: number) => [
  { vmid: 101, takenAt: now, former: { unprotected, prunable, isUnsure: false } },
]
const found = (backups: Record<string, NewestBackups>) =>
  findingsOf(formerBackupsUnprotected, { guests: testReading([guest(101)]), newestBackups: keyedTestReadings(backups) })

test('warns once about the backups of a former guest on all storages', () => {
  expect(found({ nas: former(7, 7), pbs: former(2, 2) })).toMatchObject([{ severity: 'warning', params: { count: 9 } }])
})

test('backups of the other type are only a notice', () => {
  expect(found({ nas: former(7, 0) })).toMatchObject([{ severity: 'notice', params: { context: 'apart' } }])
})

test('says nothing about a guest’s own backups', () => {
  expect(found({ nas: [{ vmid: 101, takenAt: now }] })).toEqual([])
})
