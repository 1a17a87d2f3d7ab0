import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { restoreTestLeftover } from './restore-test-leftover.ts'

test('each copy that no test is using is reported', () => {
  const restoreTests = testReading({ failed: [], leftovers: [999_000_001] })
  expect(subjectsOf(restoreTestLeftover, { restoreTests })).toEqual(['steward/restore-tests/999000001'])
})
