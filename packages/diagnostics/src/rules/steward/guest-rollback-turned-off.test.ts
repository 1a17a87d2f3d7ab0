import { expect, test } from 'vitest'
import { now, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestRollbackTurnedOff } from './guest-rollback-turned-off.ts'

test.each([
  [[], []],
  [[now - 60, now - 60], ['steward/rollback']],
  [[now - 15 * 86_400], []],
])('rollbacks that were turned off at %j are reported as %j', (rollbacksWithdrawnAt, subjects) => {
  const guestUpdates = testReading({ failed: [], securityFixes: [], rollbacksWithdrawnAt })
  expect(subjectsOf(guestRollbackTurnedOff, { guestUpdates })).toEqual(subjects)
})
