import type { NodeRow } from '@steward/contracts'
import { expect, test } from 'vitest'
import { buildTaskRows, guestsWithFailedStart, withOlderFailedTasks } from './tasks.ts'

test('a failed start stays repaired when the good start drops out of PVE’s list', () => {
  const nodes = new Map([['pve', { state: 'online' } as NodeRow]])
  const start = (starttime: number, status: string) => ({
    upid: status,
    node: 'pve',
    type: 'qmstart',
    id: '101',
    user: 'root@pam',
    starttime,
    endtime: starttime,
    status,
  })
  const failures = new Map([['pve', [start(1, 'no bridge')]]])
  const before = buildTaskRows([start(2, 'OK')], nodes)
  expect(guestsWithFailedStart(withOlderFailedTasks(new Map(), { failures, nodes }).values()).size).toBe(1)
  expect(guestsWithFailedStart(withOlderFailedTasks(new Map(), { failures, nodes, before }).values()).size).toBe(0)
})
