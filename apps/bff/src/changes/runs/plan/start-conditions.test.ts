import { expect, test } from 'vitest'
import { withOptionalConfirm, assertMayStart } from './start-conditions.ts'

const start =
  (confirm: string | undefined, changes = {}) =>
  () =>
    assertMayStart({ checks: [], blocked: false, hash: 'seen', confirm: 'web', ...changes } as never, {
      hash: 'seen',
      confirm,
    })

test('a plan starts with the typed name, or without one if it asks for none', () => {
  expect(start(' web ')).not.toThrow()
  expect(start(undefined, { confirm: null })).not.toThrow()
})

test.each([undefined, '', 'we', 'web2', 'WEB', 'mail'])('%j does not confirm the name web', (typed) => {
  expect(start(typed)).toThrow(expect.objectContaining({ code: 'run-not-confirmed' }))
})

test.each([
  [{ blocked: true }, 'run-blocked'],
  [{ blocked: true, confirm: null }, 'run-blocked'],
  [{ hash: 'other' }, 'run-plan-changed'],
  [{ hash: 'other', confirm: null }, 'run-plan-changed'],
])('a plan with %j is refused as %s', (changes, code) => {
  expect(start('web', changes)).toThrow(expect.objectContaining({ code }))
})

test('an optional confirmation may be left out, but not be wrong', () => {
  expect(start(undefined, { isConfirmOptional: true })).not.toThrow()
  expect(start('mail', { isConfirmOptional: true })).toThrow('to confirm')
})

test.each([
  ['guest-delete', [], undefined],
  ['many', ['guest-pool', 'guest-pool'], true],
  ['many', ['guest-pool', 'guest-delete'], undefined],
  ['many', [], undefined],
])('the confirmation of %s with %j is optional: %s', (runbook, children, expected) => {
  const [plan, ...parts] = [runbook, ...children].map((id) => ({ plan: { runbook: id, confirm: 'name' } as never }))
  expect(withOptionalConfirm(plan!.plan, parts).isConfirmOptional).toBe(expected)
})
