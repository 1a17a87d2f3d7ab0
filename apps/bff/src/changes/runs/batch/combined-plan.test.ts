import { expect, test } from 'vitest'
import { batchRunbookId } from '@steward/runbooks'
import { planBatch } from './plan-batch.ts'

const impact = { downtime: 'none', data: 'none', says: null }
const lists = { checks: [], steps: [], missing: [] }
const own = { ...lists, subject: { id: '101' }, impact, confirm: null, declares: null, busyWith: null, hash: 'a' }

/** Plans a batch of a harmless child run and the given ones. */
function combine(others: object[], id: string = batchRunbookId) {
  const children = [{}, ...others].map((changes, input) => ({ child: {}, plan: { ...own, input, ...changes } }))
  return planBatch({ book: { id, title() {}, subject() {} }, own, atOnce: 1 } as never, children as never)
}

test.each<[object[], object]>([
  [[{}], { blocked: false, confirm: null, needsRoot: false }],
  [[{ confirm: 'web' }], { confirm: '2' }],
  [[{ confirm: 'ash', declares: 'off' }], { confirm: 'ash', declares: 'off' }],
  [['ash', 'elm'].map((confirm) => ({ confirm, declares: 'off' })), { blocked: true }],
  [[{ impact: { ...impact, data: 'lost' } }], { impact: { data: 'lost' } }],
  [[{ needsRoot: true }], { needsRoot: true }],
  [[{ checks: [{ id: 'backup', level: 'warning', says: {} }] }], { checks: [{ id: 'many' }, { id: '101/backup' }] }],
])('child runs with %j give their batch %j', (others, expected) => {
  expect(combine(others).plan).toMatchObject(expected)
})

test('the hash of a batch changes with the plan of any child run', () => {
  expect(combine([{ hash: 'b' }]).plan.hash).not.toBe(combine([{}]).plan.hash)
})

test.each([{ blocked: true }, { busyWith: 7 }])('a child run with %j is left out, or blocks a wizard', (changes) => {
  expect(combine([changes]).kept).toMatchObject({ runs: [{ input: 0 }] })
  expect(combine([changes], 'wizard').plan.blocked).toBe(true)
})
