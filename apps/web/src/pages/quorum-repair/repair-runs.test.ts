import type { RunRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { repairRunsOf } from './repair-runs.ts'

const lost = { state: 'lost', expectedLowered: false } as const
const lowered = { state: 'quorate', expectedLowered: true } as const
const outage = { offline: [{ name: 'birch', downSince: 9000 }], quorum: lost, now: 10_000 }
const run = (runbook: string, state: string, at: number) =>
  ({
    id: at,
    runbook,
    state,
    startedAt: at,
    endedAt: state === 'paused' ? null : at,
    subject: { id: 'birch' },
  }) as RunRow

test('only the newest attempt to wake a node since its failure counts', () => {
  const [old, first, second] = [8000, 9100, 9200].map((at) => run('node-wake', 'failed', at))
  expect(repairRunsOf([old!], outage).wakes).toEqual([])
  expect(repairRunsOf([old!, first!, second!], outage).wakes).toEqual([second])
})

test.each([
  ['waits for its command', 'paused', 100, lost, true],
  ['has succeeded and still holds', 'succeeded', 100, lowered, true],
  ['has just succeeded', 'succeeded', 9990, lost, true],
  ['succeeded before quorum was lost again', 'succeeded', 9900, lost, false],
  ['was cancelled', 'cancelled', 9990, lost, false],
  ['has failed', 'failed', 9900, lost, true],
])('whether a repair that %s is shown', (_, state, at, quorum, isShown) => {
  expect(repairRunsOf([run('cluster-expected', state, at)], { ...outage, quorum }).lowering !== null).toBe(isShown)
})
