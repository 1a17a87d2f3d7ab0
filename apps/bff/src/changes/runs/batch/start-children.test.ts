import { expect, test } from 'vitest'
import { AppError } from '../../../runtime/app-error.ts'
import { executeBatch } from './batch.ts'

type Case = { first: string; second?: object; batch?: object; record?: object }
const after = { after: ['first'] }

test.each<[Case, boolean]>([
  [{ first: 'running' }, true],
  [{ first: 'running', batch: { atOnce: 1 } }, false],
  [{ first: 'running', second: { alone: true } }, false],
  [{ first: 'succeeded', second: { alone: true } }, true],
  [{ first: 'running', second: { stage: 0 } }, true],
  [{ first: 'running', second: { stage: 1 } }, false],
  [{ first: 'failed', second: { stage: 1 } }, true],
  [{ first: 'succeeded', second: after }, true],
  ...['running', 'needs-attention', 'failed', 'cancelled', 'undone'].map((first): [Case, boolean] => [
    { first, second: after },
    false,
  ]),
  [{ first: 'running', record: { cancelling: true } }, false],
  [{ first: 'succeeded', record: { planned: { until: 100 } } }, true],
  [{ first: 'succeeded', record: { planned: { until: 99 } } }, false],
  [{ first: 'failed', batch: { stopsAfter: { problems: ['broken'], count: 2 } } }, true],
  [{ first: 'failed', batch: { stopsAfter: { problems: ['broken'], count: 1 } } }, false],
  [{ first: 'running', batch: { together: { withinSec: 100 } } }, true],
  [{ first: 'running', batch: { together: { withinSec: 99 } } }, false],
])('with %j, the second child run starts: %s', async ({ first, second, batch, record }, expected) => {
  const started: string[] = []
  let rounds = 0
  const child = { key: 'part:1-0', state: first, steps: [], problem: first === 'failed' ? { key: 'broken' } : null }
  const deps = {
    clock: { now: () => 100_000, sleep: async () => {} },
    store: { childrenOf: async () => [{ record: child }], note: async () => {} },
    findCluster: () => ({ clusterView: () => null }),
    nextChildStop: () => undefined,
    startChild: async (_: unknown, { key }: { key: string }) => started.push(key),
    stopping: () => rounds++ > 0,
  }
  const runs = [
    { id: 'first', input: {}, stage: 0 },
    { id: 'second', input: {}, ...second },
  ]
  const parent = { id: 1, state: 'running', pausedFor: null, startedAt: 0, ...record }
  await executeBatch(parent as never, { runs, atOnce: 2, ...batch } as never, deps as never)
  expect(started).toEqual(expected ? ['part:1-1'] : [])
})

test('a busy guest holds back the later stages, but not its own', async () => {
  const started: string[] = []
  let rounds = 0
  const deps = {
    clock: { monotonic: () => 0, sleep: async () => {} },
    store: { childrenOf: async () => [] },
    findCluster: () => ({ clusterView: () => null }),
    nextChildStop: () => undefined,
    async startChild(_: unknown, { key }: { key: string }) {
      if (key === 'part:1-0') throw new AppError('run-busy', 'busy')
      started.push(key)
    },
    stopping: () => rounds++ > 0,
  }
  const batch = { runs: [0, 0, 1].map((stage) => ({ input: {}, stage })), atOnce: 4, waitsForGuests: true }
  await executeBatch({ id: 1, state: 'running', pausedFor: null } as never, batch as never, deps as never)
  expect(started).toEqual(['part:1-1'])
})
