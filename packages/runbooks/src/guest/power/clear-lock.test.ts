import { expect, test } from 'vitest'
import { lockFileHeld, noGuest, noQuorum } from '../../testing/rows.ts'
import { managed, task, verdict } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { planIn, testChecks, testGuard, type Row } from '../../testing/tables.ts'

const leftOver: Situation = {
  input: { vmid: 101 },
  guest: { lock: 'migrate' },
  'guest.stuck': verdict('left-over-lock'),
}
const held: Row = ['a task holds the lock', { 'guest.stuck': verdict('held-by-task') }, 'lock.held']
const migrating: Row = ['another node is migrating', { 'node.activeTasks': [task('qmigrate')] }, 'lock.elsewhere']
const unproven: Row[] = [
  noQuorum,
  held,
  migrating,
  ['the lock’s owner is unknown', { 'guest.stuck': verdict('cannot-tell') }, 'lock.not-proven'],
  ...(['tasks', 'others-tasks', 'tasks-elsewhere', 'away-nodes', 'config', 'run-state', 'ha'] as const).map(
    (part): Row => [
      `the input ${part} is missing`,
      { 'guest.stuck': verdict('cannot-tell', part) },
      `lock.unseen-${part}`,
    ],
  ),
  ['a node is offline', { beech: { online: false } }, 'lock.unasked'],
  ['the user may not see a node’s tasks', { may: (path) => path !== '/nodes/beech' }, 'lock.unasked'],
]
const otherLock: Row[] = [
  ['the guest has another lock', { guest: { lock: 'backup' } }, 'lock.other-now'],
  ['the guest moves', { guest: { node: 'beech' } }, 'lock.other-now'],
]

testChecks('guest-clear-lock', leftOver, [
  noGuest,
  lockFileHeld,
  ...unproven,
  ['there is no lock', { guest: { lock: null } }, 'lock.none'],
  ['the guest hibernates', { guest: { lock: 'suspended' } }, 'lock.hibernated'],
  ...['create', 'clone', 'import', 'restore'].map((lock): Row => [
    `its ${lock} never ended`,
    { guest: { lock } },
    'lock.half-made',
  ]),
])

testGuard('guest-clear-lock', 'clear', leftOver, [
  ...unproven,
  ...otherLock,
  ['the configuration is edited', { config: { cores: '2' } }, 'lock.changed'],
])

testGuard('guest-clear-lock', 'clear', { ...leftOver, guest: { kind: 'lxc', lock: 'mounted' } }, otherLock)

const targetOff: Situation = {
  ...leftOver,
  beech: { online: false },
  'guest.stuck': verdict('cannot-tell', 'away-nodes'),
}
const answers: Row = ['the offline node answers', { 'node.liveness': 'answers' }, 'lock.unseen-away-nodes']

testChecks('guest-clear-lock', targetOff, [
  noQuorum,
  held,
  migrating,
  answers,
  ['HA is moving the guest', { guest: managed('migrate') }, 'lock.unasked'],
  ['an online node cannot be asked either', { may: (path) => path !== '/nodes/cedar' }, 'lock.unasked'],
  ['tasks are unknown too', { 'guest.stuck': verdict('cannot-tell', 'away-nodes', 'tasks') }, 'lock.unseen-tasks'],
])

testGuard('guest-clear-lock', 'clear', targetOff, [
  answers,
  ['a node fails that was not declared off', { cedar: { online: false } }, 'lock.unasked'],
])

testGuard('guest-clear-lock', 'clear', leftOver, [
  ['a node fails, and the plan declared none off', targetOff, 'lock.unasked'],
])

test('the user types the name of a node that cannot be asked', async () => {
  expect((await planIn('guest-clear-lock', targetOff)).plan.confirm).toBe('beech')
})
