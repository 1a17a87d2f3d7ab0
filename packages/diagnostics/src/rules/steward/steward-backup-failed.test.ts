import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { stewardBackupFailed } from './steward-backup-failed.ts'

test('reports a failed nightly backup', () => {
  const fine = { fullFolder: null, backupFailure: null, rolledBackAt: null }
  expect(subjectsOf(stewardBackupFailed, { ownData: testReading(fine) })).toEqual([])
  expect(
    subjectsOf(stewardBackupFailed, { ownData: testReading({ ...fine, backupFailure: 'There is no folder /nas.' }) }),
  ).toEqual(['steward/data/backup'])
})
