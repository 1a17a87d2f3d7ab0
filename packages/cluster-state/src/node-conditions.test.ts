import type { NodeRow } from '@steward/contracts'
import { nodeRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { applyNodeConditions, findStoppingNodes } from './node-conditions.ts'
import { buildTaskRows } from './tasks.ts'

const now = 10_000
const task = (type: string, ageSec: number, user = 'root@pam') => ({
  upid: type,
  node: 'a',
  type,
  user,
  starttime: now - ageSec,
  endtime: now - ageSec + 5,
  status: 'OK',
})
const awayFor = (seconds: number) => ({ state: 'offline', downSince: now - seconds }) as const

test.each<[string, boolean, Partial<NodeRow>, ReturnType<typeof task>[]]>([
  ['has just stopped its guests', true, {}, [task('stopall', 20)]],
  ['stays after stopping them', false, {}, [task('stopall', 130)]],
  ['left after stopping them', true, awayFor(599), [task('stopall', 620)]],
  ['stays away', false, awayFor(600), [task('stopall', 620)]],
  ['lost power', false, awayFor(0), []],
  ['lost power long after a bulk shutdown', false, awayFor(0), [task('stopall', 130)]],
  ['lost power right after a user’s bulk shutdown', false, awayFor(0), [task('stopall', 20, 'tom@pve')]],
  ['lost power right after a reboot', false, awayFor(0), [task('stopall', 90), task('startall', 10)]],
  ['has booted', false, { startedAt: now - 10 }, [task('stopall', 60)]],
  ['has too many tasks to list', true, { ...awayFor(0), shutdownAt: now - 60 }, []],
])('a node that %s is in an orderly shutdown: %s', (_, expected, values, tasks) => {
  const before = new Map([['a', nodeRow('a', { startedAt: 1, ...values })]])
  const rows = new Map(before)
  applyNodeConditions(rows, { now, before, tasks: buildTaskRows(tasks, rows).values() })
  expect(rows.get('a')?.shutdownAt !== null).toBe(expected)
  expect(rows.get('a')?.downSince).toBe(values.downSince ?? null)
})

test.each([
  [20, false],
  [900, true],
])('with a known bulk shutdown %i s ago, a stopall 20 s ago is orderly: %s', (ageSec, expected) => {
  const context = { now, bulkStops: new Map([['a', now - ageSec]]) }
  const tasks = [task('stopall', 20)]
  const before = new Map([['a', nodeRow('a', { startedAt: 1 })]])
  expect(findStoppingNodes(before, tasks, context)).toEqual(expected ? ['a'] : [])
  const rows = new Map([['a', nodeRow('a', awayFor(0))]])
  applyNodeConditions(rows, { ...context, before, tasks: buildTaskRows(tasks, rows).values() })
  expect(rows.get('a')?.shutdownAt !== null).toBe(expected)
})

test.each([
  [80, now - 80],
  [3600, now],
])(
  'a node that has refused Steward’s connections for %i s when the cluster loses it is down since %i',
  (ageSec, since) => {
    const rows = new Map([['a', nodeRow('a', { state: 'offline' })]])
    applyNodeConditions(rows, { now, before: new Map(), tasks: [], unreachedSince: new Map([['a', now - ageSec]]) })
    expect(rows.get('a')?.downSince).toBe(since)
  },
)
