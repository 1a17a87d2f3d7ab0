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

test.each([
  ['has sent no metrics yet', { unknown: 'starting', startedAt: 10 }, true],
  ['has booted since', { unknown: null, startedAt: 200 }, true],
  ['had only lost its links', { unknown: null, startedAt: 10 }, false],
])('whether a task stays unconfirmed when its node is back and %s', (_, node, unconfirmed) => {
  const shutdown = { upid: 'old', node: 'alder', type: 'vzshutdown', id: '100', user: 'root@pam', starttime: 100 }
  const nodes = (row: object) => new Map([['alder', row as never]])
  const away = buildTaskRows([shutdown], nodes({ state: 'offline' }))
  const tasks = [shutdown, { ...shutdown, upid: 'new', type: 'startall', starttime: 205 }]
  const back = buildTaskRows(tasks, nodes({ state: 'online', ...node }), away)
  expect([...back.values()]).toMatchObject([{ unconfirmed }, { unconfirmed: false }])
})
