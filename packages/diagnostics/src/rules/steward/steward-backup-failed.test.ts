import { expect, test } from 'vitest'
import { read, subjectsOf } from '../../testing/inputs.ts'
import { stewardBackupFailed } from './steward-backup-failed.ts'

test('reports a failed nightly backup', () => {
  const fine = { fullFolder: null, backupFailure: null, rolledBackAt: null }
  expect(subjectsOf(stewardBackupFailed, { ownData: read(fine) })).toEqual([])
  expect(
    subjectsOf(stewardBackupFailed, { ownData: read({ ...fine, backupFailure: 'There is no folder /nas.' }) }),
  ).toEqual(['steward/data/backup'])
})
