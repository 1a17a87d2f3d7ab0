import { expect, test } from 'vitest'
import { guest, subjectsOf, testReading } from '../../../testing/inputs.ts'
import { guestUpdateBackupLeft } from './guest-update-backup-left.ts'

test('a backup that an update has left is reported for as long as its guest exists', () => {
  const leftBackups = [101, 102].map((vmid) => ({ vmid, volid: `local:backup/${vmid}` }))
  const guestUpdates = testReading({ failed: [], securityFixes: [], leftBackups })
  expect(subjectsOf(guestUpdateBackupLeft, { guests: testReading([guest(101)]), guestUpdates })).toEqual(['guest/101'])
})
