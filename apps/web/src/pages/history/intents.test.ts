import { expect, test } from 'vitest'
import { backupRoundsOf } from './backup-rounds.ts'
import { groupByIntent } from './intents.ts'
import { isEvent, tellsOf } from './past-problems.ts'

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
const task = (subject: string, at: number, user = 'lena@pve') => ({ at, user, task: { subject, user, node: 'ash' } })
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
  ['a move back by HA', [{ ...task('1', 150), user: 'HA' }], [run(7, '1')], [7, 'event']],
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

test('a night’s backups are one row, its failures another, and those of a change none', () => {
  const to = (...times: number[]) => times.map((takenAt) => ({ takenAt, storage: 'nas' }))
  const guests = [
    { vmid: 1, backups: to(120, 9000, 90_000), attempts: [] },
    { vmid: 2, backups: to(9300), attempts: [{ at: 90_100, storage: 'nas', state: 'failed' }] },
  ]
  const jobs = [{ id: 'nightly', storage: 'nas', guests: [1, 2] }]
  const rounds = backupRoundsOf({ guests, jobs } as never, [run(7, '1', { changes: ['backups'] })] as never)
  expect(rounds.map(({ at, vmids, hasFailed, job }) => [at, [...vmids], hasFailed, job?.id])).toEqual([
    [9000, [1, 2], false, 'nightly'],
    [90_000, [1], false, undefined],
    [90_100, [2], true, undefined],
  ])
})

test('advice and passing warnings are no events, and an unexpected reboot is one row', () => {
  const open = { id: '', rule: 'other', severity: 'warning', params: { node: 'ash' }, at: 100, endedAt: null } as const
  const notice = { ...open, severity: 'notice' } as const
  const reboot = { ...notice, rule: 'node-rebooted-lately' }
  expect([open, { ...open, endedAt: 104 }, notice, reboot].filter(isEvent)).toEqual([open, reboot])
  const isTold = (at: number) => tellsOf(reboot, { at, change: { what: 'restarted', id: 'ash' } } as never)
  expect([isTold(90), isTold(9000)]).toEqual([true, false])
})
