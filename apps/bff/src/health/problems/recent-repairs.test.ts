import { expect, test } from 'vitest'
import { createRecentRepairs } from './recent-repairs.ts'

test.each([
  [{}, true],
  [{ id: '1010' }, false],
  [{ runbook: 'guest-backup' }, false],
  [{ runbook: 'guest-backup', rule: { alsoRepairedBy: ['guest-backup'] } }, true],
  [{ at: 30 }, false],
  [{ rule: { impact: 'outage' } }, false],
  [{ rule: { pastEvent: 'until-seen' } }, false],
  [{ rule: { whenAbsent: () => 'gone' } }, false],
])('with %j, the run has repaired the lock: %s', (given, expected) => {
  const { runbook, id, at, rule } = { runbook: 'guest-clear-lock', id: '101', at: 29, rule: {}, ...given }
  let now = 0
  const repairs = createRecentRepairs(() => now)
  repairs.note([{ runbook, subject: { kind: 'guest', id } }])
  now = at
  const row = { subject: { kind: 'guest', id: '101/backup' }, repairs: [{ runbook: 'guest-clear-lock' }] }
  expect(repairs.covers(row as never, rule as never)).toBe(expected)
})
