import type { GuestRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { applyGuestConditions } from './guest-conditions.ts'

const now = 1_800_000_000
type Given = { last?: Partial<GuestRow>; task?: object; frozenAt?: number }

function apply(values: Partial<GuestRow>, { last, task, frozenAt }: Given) {
  const row = guestRow(100, values)
  const rows = new Map([['100', row]])
  applyGuestConditions(rows, {
    now,
    before: new Map(last ? [['100', guestRow(100, last)]] : []),
    tasks: task ? [{ state: 'running', node: row.node, subject: '100', ...task } as never] : [],
    observations: { pageCheck: () => null, frozenAt: () => frozenAt ?? null, isInRun: () => false },
  })
  return rows.get('100')
}

test.each<[object, boolean]>([
  [{ type: 'qmigrate' }, true],
  [{ type: 'vzmigrate' }, true],
  [{ type: 'startall', subject: '' }, true],
  [{ type: 'startall', subject: '', node: 'other' }, false],
  [{ type: 'vncproxy' }, false],
  [{ type: 'vzdump' }, false],
  [{ type: 'qmreboot', unconfirmed: true }, false],
  [{ type: 'qmstart', state: 'ok', endedAt: now - 5 }, true],
  [{ type: 'qmstart', state: 'ok', endedAt: now - 60 }, false],
  [{ type: 'qmstart', state: 'failed', endedAt: now - 5 }, false],
])('the task %j changes a guest: %s', (task, expected) => {
  expect(apply({}, { task })?.beingChanged).toBe(expected)
})

test('a backup lock only excuses a stopped guest while a backup runs', () => {
  const locked = { state: 'stopped', lock: 'backup' } as const
  expect(apply(locked, { task: { type: 'vzdump', subject: '' } })?.beingChanged).toBe(true)
  expect(apply(locked, {})?.beingChanged).toBe(false)
})

test('a VM that was started after its QEMU failed to answer is not frozen', () => {
  expect(apply({ startedAt: now - 60 }, { frozenAt: now - 5 })?.frozen).toBe(true)
  expect(apply({ startedAt: now }, { frozenAt: now - 5 })?.frozen).toBe(false)
})

test('an outage keeps its start until the guest works again', () => {
  const last = { downSince: 7 }
  expect(apply({ state: 'stopped' }, { last: {} })?.downSince).toBe(now)
  expect(apply({ state: 'stopped' }, {})?.downSince).toBe(null)
  expect(apply({ state: 'unknown', unknown: 'starting' }, { last })?.downSince).toBe(7)
  expect(apply({}, { last })?.downSince).toBe(null)
})
