import type { LiveMessage } from '@steward/contracts'
import type { RunRecord } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createRunUpdatePublisher } from './run-updates.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const record = (change: Partial<RunRecord>) =>
  ({
    id: 7,
    parent: null,
    state: 'running',
    pausedFor: null,
    user: 'root@pam',
    endedAt: null,
    steps: [],
    ...change,
  }) as RunRecord

test('many saves become one message, with the runs and whether the list has changed', () => {
  const sent: LiveMessage[] = []
  const publish = createRunUpdatePublisher((message) => void sent.push(message))
  publish(record({}))
  publish(record({ id: 8, parent: 3 }))
  vi.advanceTimersByTime(500)
  publish(record({}))
  publish(record({}))
  vi.advanceTimersByTime(500)
  publish(record({ state: 'succeeded', endedAt: 1 }))
  vi.advanceTimersByTime(500)
  expect(sent).toEqual([
    { type: 'runs', ids: [7, 8, 3], listed: true, justStarted: true },
    { type: 'runs', ids: [7], listed: false, justStarted: true },
    { type: 'runs', ids: [7], listed: true },
  ])
})
