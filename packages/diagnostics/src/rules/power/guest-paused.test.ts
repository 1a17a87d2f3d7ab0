import { expect, test } from 'vitest'
import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guest, subjectsOf, testReading } from '../../testing/inputs.ts'
import { guestPaused } from './guest-paused.ts'

testGuestStateRule(guestPaused, 'paused')

test('ignores a locked guest, because a task is working on it', () => {
  expect(subjectsOf(guestPaused, { guests: testReading([guest(101, { state: 'paused', lock: 'backup' })]) })).toEqual(
    [],
  )
})
