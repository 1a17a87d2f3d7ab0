import { expect, test } from 'vitest'
import { groupByIntent } from './intents.ts'

const run = (id: number, vmid: string, more = {}) => ({
  id,
  state: 'succeeded',
  user: 'lena@pve',
  subject: { kind: 'guest', id: vmid },
  title: { params: {} },
  startedAt: 100,
  endedAt: 160,
  stepsDone: 1,
  parent: null,
  planned: null,
  ...more,
})
const task = (subject: string, at: number, user = 'lena@pve') => ({ at, task: { subject, user, node: 'ash' } })
const created = (id: string) => ({ at: 170, change: { kind: 'guest', id, name: `web-${id}`, what: 'new' } })
const clones = ['1', '2', '3']

test.each([
  ['a rename', [{ at: 150, version: { by: { run: 7 } } }], [run(7, '1')], [7]],
  [
    'three clones',
    [task('900', 110), ...clones.map(created), ...clones.map((id) => task(id, 150))],
    [run(7, '900'), ...clones.map((id) => run(10 + Number(id), id, { parent: 7 }))],
    [7],
  ],
  ['a new VM', [created('1'), created('2')], [run(7, '', { title: { params: { name: 'web-1' } } })], ['event', 7]],
  ['a run whose tasks PVE has dropped', [], [run(7, '1')], [7]],
  ['a failed run', [task('1', 150)], [run(7, '1', { state: 'failed' })], [7]],
  ['a later task', [task('1', 900)], [run(7, '1')], ['event', 7]],
  ['another user’s task', [task('1', 150, 'mia@pve')], [run(7, '1')], [7, 'event']],
  ['a task while a run waits for its time', [task('1', 150)], [run(7, '1', { planned: {} })], ['event']],
  [
    'a task before a run was skipped',
    [task('1', 150)],
    [run(7, '1', { state: 'cancelled', stepsDone: 0 })],
    [7, 'event'],
  ],
])('the rows for %s', (_, events, runs, rows) => {
  expect(groupByIntent(events as never, runs as never).map((row) => ('run' in row ? row.run.id : 'event'))).toEqual(
    rows,
  )
})
