import type { GuestRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { hasReachedGoal } from './reached-goal.ts'

const run = {
  runbook: 'guest-migrate',
  state: 'needs-attention',
  problem: { key: 'engine.node-offline', params: {} },
  input: { vmid: 101, target: 'beech' },
  undoing: false,
} as const

test.each<[string, boolean, Partial<GuestRow>]>([
  ['runs on the target', true, {}],
  ['runs elsewhere', false, { node: 'cedar' }],
  ['is stopped', false, { state: 'stopped' }],
  ['is still locked', false, { lock: 'migrate' }],
])('a broken migration whose guest %s has arrived: %s', (_, expected, values) => {
  expect(hasReachedGoal(run, () => guestRow(101, { node: 'beech', ...values }))).toBe(expected)
})
