import { expect, test } from 'vitest'
import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestPrelaunch } from './guest-prelaunch.ts'

testGuestStateRule(guestPrelaunch, 'prelaunch')

test('ignores a locked guest, because a task is working on it', () => {
  expect(
    subjectsOf(guestPrelaunch, { guests: testReading([guest(101, { state: 'prelaunch', lock: 'backup' })]) }),
  ).toEqual([])
})
