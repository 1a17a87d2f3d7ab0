import type { ScheduleResult } from '@steward/contracts'
import { expect, test } from 'vitest'
import { resultOfRun } from './run-result.ts'
import { problemOf } from './verdict.ts'

const day = 86_400

/** The problem of a schedule that has made one of these runs each day. */
function problemAfter(kind: string, runs: object[]) {
  const results: ScheduleResult[] = []
  for (const [at, ended] of runs.entries()) {
    const started = {
      dueAt: (at + 1) * day,
      run: 1,
      state: 'running',
      says: null,
      lateSec: 0,
      missedBefore: 0,
    } as const
    results.unshift(
      resultOfRun(
        started,
        { action: { kind }, children: [], log: [], nameOf: () => 'web', ...ended } as never,
        results,
      ),
    )
  }
  const now = runs.length * day + 60
  const recurring = { paused: null, savedAt: 0, results, definition: { action: { kind } } }
  return problemOf({ window: { from: now + day }, recurring } as never, now)
}

test('the problem names the guest whose child run was not started, and why', () => {
  const runs = [101, 102].map((vmid) => ({ runbook: 'guest-power', input: { vmid } }))
  const ended = {
    run: { runbook: 'many', state: 'partly', input: { runs } },
    children: [{ ...runs[0], state: 'succeeded' }],
    log: [{ step: '102', kind: 'answer', text: 'Locked' }],
  }
  expect(problemAfter('start', [ended])).toMatchObject({
    vmids: [102],
    says: { params: { names: 'web', words: 'Locked' } },
  })
})

const check = (reason?: string) => ({
  run: {
    runbook: 'guest-update-check',
    state: 'succeeded',
    steps: [{ id: '101', problem: reason && { key: `guest-update.${reason}` } }, { id: '102' }],
  },
})
const failed = check('count-refresh')

test.each([
  ['twice', undefined, [failed, failed]],
  ['for three days', [101], [failed, failed, failed, failed]],
  ['with a success in between', undefined, [failed, failed, check(), failed]],
  ['because it is an appliance', undefined, Array.from({ length: 4 }, () => check('appliance'))],
])('if the check of a guest fails %s, the problem names %j', (_, vmids, runs) => {
  expect(problemAfter('guest-update-check', runs)?.vmids).toEqual(vmids)
})

test.each([
  ['snapshot', 2],
  ['restore-test', 8],
])('a waiting %s is overdue after %i hours', (kind, hours) => {
  const recurring = { paused: null, results: [], definition: { action: { kind } } }
  const problemAt = (sec: number) => problemOf({ window: { from: day }, recurring } as never, day + sec)?.says.key
  expect([problemAt(hours * 3600 - 60), problemAt(hours * 3600 + 60)]).toEqual([undefined, 'schedule.overdue'])
})
