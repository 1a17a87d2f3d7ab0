import { expect, test } from 'vitest'
import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestShutInside } from './guest-shut-inside.ts'

testGuestStateRule(guestShutInside, 'shutdown')

test('ignores a locked guest, because a task is working on it', () => {
  expect(
    subjectsOf(guestShutInside, { guests: testReading([guest(101, { state: 'shutdown', lock: 'backup' })]) }),
  ).toEqual([])
})
