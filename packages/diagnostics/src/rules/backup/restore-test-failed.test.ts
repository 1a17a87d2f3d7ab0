import { expect, test } from 'vitest'
import { findingsOf, guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { restoreTestFailed } from './restore-test-failed.ts'

test('a failed test is reported for as long as its guest exists', () => {
  const failed = [101, 102].map((vmid) => ({ vmid, run: 7, volume: 'nas:backup/a.vma', reason: 'wrong checksum' }))
  const inputs = { guests: testReading([guest(101)]), restoreTests: testReading({ failed, leftovers: [] }) }
  expect(subjectsOf(restoreTestFailed, inputs)).toEqual(['guest/101'])
})

test.each([
  [null, 'critical'],
  [1000, 'warning'],
])('with another good backup at %s, a failed test is %s', (at, severity) => {
  const failed = [{ vmid: 101, run: 7, volume: 'nas:backup/a.vma', reason: 'wrong checksum' }]
  const guests = testReading([guest(101, { lastBackup: { at, failed: true } })])
  const inputs = { guests, restoreTests: testReading({ failed, leftovers: [] }) }
  expect(findingsOf(restoreTestFailed, inputs)).toMatchObject([{ severity }])
})
