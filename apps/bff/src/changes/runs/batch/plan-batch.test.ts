import { uncheckedRequest } from '@steward/contracts'
import type { RunPlan } from '@steward/contracts'
import { findRunbook, batchRunbookId, say } from '@steward/runbooks'
import { expectBlock } from '@steward/runbooks/testing/assertions'
import { expect, test } from 'vitest'
import { planBatch } from './plan-batch.ts'

const planOf = (vmid: number, against: Partial<RunPlan>): RunPlan => ({
  runbook: 'guest-power',
  input: { vmid, action: 'start' },
  subject: { kind: 'guest', id: String(vmid) },
  title: say('many.title', { count: 1 }),
  checks: [],
  steps: [],
  impact: { downtime: 'none', data: 'none', says: null },
  confirm: null,
  declares: null,
  needsRoot: false,
  missing: [],
  blocked: false,
  busyWith: null,
  hash: String(vmid),
  ...against,
})

test('a plan for many guests distinguishes guests that other runs use from those that a check refuses', () => {
  const book = findRunbook(batchRunbookId)
  if (!book) throw new Error('no runbook of many')
  const judged = (...against: Partial<RunPlan>[]) => {
    const children = against.map((child, at) => {
      const plan = planOf(100 + at, child)
      return { plan, child: { ...uncheckedRequest(plan), lanes: [] } }
    })
    const input = { runs: [], perNode: 4 }
    const whole = { book, own: planOf(0, {}), input, readings: null, atOnce: 4 }
    return planBatch(whole, children).plan.checks.filter(({ id }) => id === 'many')
  }
  expectBlock(judged({ busyWith: 7 }, { busyWith: 7 }), 'many.busy')
  expectBlock(judged({ busyWith: 7 }, { blocked: true }), 'many.none-can')
  expect(judged({ busyWith: 7 }, {})).toMatchObject([{ level: 'ok' }])
})

test.each([
  [20, []],
  [21, ['power.batch-unchecked']],
])('a start of %i guests names these checks as not made: %j', (length, expected) => {
  const children = Array.from({ length }, (_, at) => {
    const plan = planOf(100 + at, { effects: [{ kind: 'starts-guest', id: String(100 + at) }] })
    return { plan, child: uncheckedRequest(plan) }
  })
  const whole = { book: findRunbook(batchRunbookId) as never, own: planOf(0, {}), input: {}, readings: null, atOnce: 4 }
  const { checks } = planBatch(whole, children).plan
  expect(checks.filter(({ unchecked }) => unchecked).map(({ says }) => says.key)).toEqual(expected)
})

test('backups of one node are made one by one, as PVE always does', () => {
  const batch = (...books: string[]) =>
    findRunbook(batchRunbookId)?.batch?.({ runs: books.map((runbook) => ({ runbook, input: {} })), perNode: 4 }, null)
      .atOnce
  expect(batch('guest-backup', 'guest-backup')).toBe(1)
  expect(batch('guest-backup', 'guest-power')).toBe(4)
})
