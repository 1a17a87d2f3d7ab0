import { expect, test } from 'vitest'
import { lastBackupOf, type BackupEvidence } from './last-backups.ts'

const judged = (known: Partial<BackupEvidence>) =>
  lastBackupOf({ archivedAt: null, listedAt: null, runs: [], stored: null, since: 0, hasFailure: null, ...known })
const run = (startedAt: number, isOk: boolean) => ({ startedAt, at: startedAt + 50, isOk })

test('a guest only has no backup if all storages were listed', () => {
  expect(judged({})).toBeNull()
  expect(judged({ listedAt: 900 })).toEqual({ at: null, failed: false })
})

test('a task counts until the archives have been listed, which have the exact time', () => {
  const runs = [run(100, true)]
  expect(judged({ runs })?.at).toBe(150)
  expect(judged({ runs, listedAt: 90, archivedAt: 10 })?.at).toBe(150)
  expect(judged({ runs, listedAt: 900, archivedAt: 120 })?.at).toBe(120)
  expect(judged({ runs, listedAt: 900 })?.at).toBeNull()
})

test('a failure is shown with the last success, also if that is newer', () => {
  const runs = [run(100, true), run(200, false)]
  expect(judged({ runs, hasFailure: true })).toEqual({ at: 150, failed: true })
  expect(judged({ runs, archivedAt: 300, hasFailure: true })).toEqual({ at: 300, failed: true })
})

test('what was known before a restart stays until it has been read again', () => {
  const stored = { at: 100, failed: true }
  expect(judged({ stored })).toEqual(stored)
  expect(judged({ stored, hasFailure: false, runs: [run(200, true)] })).toEqual({ at: 250, failed: false })
})

test('a guest does not inherit the backups of a former one with its VMID', () => {
  expect(judged({ since: 500, archivedAt: 120, runs: [run(200, false)], stored: { at: 120, failed: true } })).toBeNull()
})

test('a task does not count if its archive failed a restore test', () => {
  const runs = [run(100, true), run(200, true)]
  expect(judged({ runs, damagedAt: [210], stored: { at: 250, failed: false } })?.at).toBe(150)
})
