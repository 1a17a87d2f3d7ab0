import { findRunbook, type RunRecord } from '@steward/runbooks'
import { expect, test } from 'vitest'
import { cancelledUpdateNotice } from './cancel-notice.ts'

test.each([
  [['refresh'], []],
  [['refresh', 'mode', 'reboot'], [{ runbook: 'node-maintenance', input: { node: 'alder', on: false } }]],
  [['mode', 'mode-end'], []],
])('what a node update offers that is cancelled after %j', (sent, offers) => {
  const steps = sent.map((id) => ({ id, tries: 1 }))
  const run = { runbook: 'node-update', state: 'cancelled', input: { node: 'alder' }, steps } as unknown as RunRecord
  const remarks = new Set([cancelledUpdateNotice(run)?.key ?? ''])
  expect(findRunbook('node-update')?.alternatives?.({ node: 'alder' }, {}, remarks)).toMatchObject(offers)
})
