import type { RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { refreshDuringRun } from './refresh-during.ts'

test.each([
  ['while all is off', ['doing', 'waiting'], 'away', []],
  ['when the first node is back', ['done', 'waiting'], 'away', ['wake']],
  ['while guests start', ['done', 'waiting'], 'connected', []],
  ['before the run ends', ['done', 'done'], 'connected', ['wake', 'lists']],
])('what a shutdown of everything has read again %s', async (_, [off, last], state, expected) => {
  const steps = [
    { id: 'off', state: off },
    { id: 'check-nodes', state: last },
  ]
  const facts = { nodes: [], running: [], self: { node: null } }
  const run: RunRecord = { runbook: 'cluster-shutdown', state: 'running', facts, steps } as never
  const calls: string[] = []
  await refreshDuringRun(run, {
    connection: () => ({ state: { state } }) as never,
    wake: () => void calls.push('wake'),
    anyPoller: () => ({ listsNow: async () => void calls.push('lists') }) as never,
  })
  expect(calls).toEqual(expected)
})
