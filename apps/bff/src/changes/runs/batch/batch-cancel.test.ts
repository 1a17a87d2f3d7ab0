import { uncheckedRequest } from '@steward/contracts'
import { transition, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { AppError } from '../../../runtime/app-error.ts'
import { executeBatch } from './batch.ts'
import type { BatchDeps } from './batch-deps.ts'

test('a child run that is cancelled while it is being planned is left out and does not count as a failure', async () => {
  // The record only has the fields that a batch needs.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const record = { id: 1, cluster: 'home', user: 'root@pam', state: 'running', pausedFor: null } as RunRecord
  const notes: string[] = []
  const cluster = { freeze: null, clusterView: () => null, room: () => 100, publishRun() {} }
  const deps = {
    clock: { now: () => 0, monotonic: () => 0, sleep: async () => {} },
    store: {
      childrenOf: async () => [],
      save: async () => {},
      note: async (_: number, __: number, ___: string, { text }: { text: string }) => notes.push(text),
    },
    findCluster: () => cluster,
    async startChild() {
      transition(record, { kind: 'cancel' })
      throw new AppError('run-blocked', 'The run that it belongs to was cancelled.')
    },
    nextChildStop: () => new AbortController().signal,
    stopping: () => false,
  }
  const runs = ['a', 'b', 'c'].map((id) => ({
    id,
    ...uncheckedRequest({ runbook: 'guest-clone', input: {} }),
    lanes: ['ash'],
  }))
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  await executeBatch(record, { runs, atOnce: 4 }, deps as unknown as BatchDeps)
  expect(notes).toEqual(['cancelled'])
  expect(record.problem).toMatchObject({ key: 'many.cancelled', params: { done: 0, left: 3 } })
})
