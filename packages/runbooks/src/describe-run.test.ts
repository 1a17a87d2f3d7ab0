import { expect, test } from 'vitest'
import { describeRun } from './describe-run.ts'
import type { RunRecord } from './engine/record.ts'

test.each([
  [['refresh'], []],
  [['refresh', 'mode', 'reboot'], [{ runbook: 'node-maintenance', input: { node: 'alder', on: false } }]],
  [['mode', 'mode-end'], []],
])('what a node update offers that is cancelled after %j', (sent, offers) => {
  const steps = sent.map((id) => ({ id, tries: 1 }))
  const run = { runbook: 'node-update', state: 'cancelled', input: { node: 'alder' }, steps } as unknown as RunRecord
  expect(describeRun(run).alternatives).toMatchObject(offers)
})
