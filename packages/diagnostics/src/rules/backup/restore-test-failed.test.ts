import { expect, test } from 'vitest'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { restoreTestFailed } from './restore-test-failed.ts'

test('a failed test is reported for as long as its guest exists', () => {
  const failed = [101, 102].map((vmid) => ({ vmid, run: 7, volume: 'nas:backup/a.vma', reason: 'wrong checksum' }))
  const inputs = { guests: testReading([guest(101)]), restoreTests: testReading({ failed, leftovers: [] }) }
  expect(subjectsOf(restoreTestFailed, inputs)).toEqual(['guest/101'])
})
