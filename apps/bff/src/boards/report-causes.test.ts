import type { GuestCause } from '@steward/contracts'
import { expect, test } from 'vitest'
import { causeOfComplaint, isCauseGone } from './report-causes.ts'

const load = { symptom: 'slow', check: 'disk', explainsSymptom: true } as GuestCause

test.each([
  [{}, 'slow', true],
  [{ explainsSymptom: false }, 'slow', false],
  [{ id: 'guest-stopped', symptom: 'boot' }, 'slow', true],
  [{ symptom: 'network' }, 'slow', false],
  [{ symptom: 'network' }, 'broken', true],
] as const)('a cause with %j explains "%s": %s', (more, complaint, explains) => {
  expect(causeOfComplaint({ causes: [{ ...load, ...more }] }, complaint) !== null).toBe(explains)
})

test.each([
  ['ok', true, true],
  ['ok', false, false],
  ['not-checked', true, false],
  ['affected', true, false],
])('a check that is %s (complete: %s) ends its cause: %s', (state, isComplete, isGone) => {
  const checks = [
    { id: 'cpu', state: 'ok' },
    { id: 'disk', state },
  ]
  expect(isCauseGone(load, { isComplete, symptoms: [{ symptom: 'slow', checks }] as never })).toBe(isGone)
})
