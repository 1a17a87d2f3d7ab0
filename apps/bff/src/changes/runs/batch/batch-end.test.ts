import type { RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import type { StoredRun } from '../../../data/store/tables/stored-run.ts'
import { inEnglish } from '../english-messages.ts'
import type { BatchDeps } from './batch-deps.ts'
import { finishBatch } from './batch-end.ts'

const deps = {
  clock: { now: () => 0 },
  store: { save: async () => {}, note: async () => {} },
  findCluster: () => null,
} as unknown as BatchDeps

test.each([
  [['failed', 'failed', 'failed'], 'All 3 failed'],
  [['failed'], '1 failed, 2 not started'],
  [[], '3 not started'],
  [['succeeded', 'failed', 'succeeded'], '1 of 3 failed, the others are done'],
  [['succeeded', 'needs-attention'], '1 done, 1 failed, 1 not started'],
  [['succeeded', 'cancelled'], '1 done, 2 not started'],
])('a batch of three whose child runs are %j says "%s"', async (states, expected) => {
  const record = { id: 1, state: 'running', steps: [] } as unknown as RunRecord
  const children = states.map((state) => ({ record: { state, steps: [] } }) as unknown as StoredRun)
  await finishBatch({ record, children, total: 3 }, deps)
  expect(record.state).toBe('partly')
  expect(record.problem && inEnglish(record.problem)).toBe(expected)
})

test.each([
  [true, 'cancelled'],
  [false, 'partly'],
])('a child run that was cancelled after a write counts as begun (batch cancelled: %s)', async (cancelling, state) => {
  const record = { id: 1, state: 'running', steps: [], cancelling } as unknown as RunRecord
  const children = [
    { record: { state: 'cancelled', steps: [{ state: 'done', changed: false, tries: 1 }] } },
    { record: { state: 'cancelled', steps: [{ state: 'done', changed: false, tries: 0 }] } },
  ] as unknown as StoredRun[]
  await finishBatch({ record, children, total: 2 }, deps)
  expect([record.state, record.problem && inEnglish(record.problem)]).toEqual([
    state,
    '0 done, 1 cancelled partway, 0 failed, 1 not started',
  ])
})
