import { expect, test } from 'vitest'
import { assertSchedulable } from './schedulable.ts'

function schedule(changes: object, until = 200) {
  const plan = { runbook: 'guest-power', checks: [], steps: [], declares: null, ...changes }
  return () => assertSchedulable({ plan } as never, { from: 100, until }, 0)
}

test.each([
  [{ checks: [{ level: 'warn', overrideKey: 'key', overridden: true }] }, 'override'],
  [{ runbook: 'api-token-regenerate' }, 'cannot be scheduled'],
  [{ declares: {} }, 'manual step'],
  [{ steps: [{ act: { kind: 'pve' } }, { act: { kind: 'person' } }] }, 'manual step'],
  [{ steps: [{ act: { kind: 'shell', by: 'hand' } }] }, 'manual step'],
])('a plan with %j cannot be scheduled', (plan, message) => {
  expect(schedule(plan)).toThrow(message)
})

test('a change may start at most a day late', () => {
  expect(schedule({}, 100 + 86_400)).not.toThrow()
  expect(schedule({}, 101 + 86_400)).toThrow('24 hours')
})
