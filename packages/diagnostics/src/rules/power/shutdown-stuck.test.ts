import { expect, test } from 'vitest'
import { guest, now, paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { shutdownStuck } from './shutdown-stuck.ts'

const waiting = (seconds: number, more = {}) =>
  task({
    id: `UPID:${seconds}`,
    type: 'qmshutdown',
    subject: '101',
    state: 'running',
    endedAt: null,
    exit: null,
    user: 'lena@pve',
    startedAt: now - seconds,
    ...more,
  })
const facts = (
  type: ReturnType<typeof task> | ReturnType<typeof task>[],
  state: 'running' | 'stopped' = 'running',
) => ({
  tasks: testReading([type].flat()),
  guests: testReading([guest(101, { state })]),
})
const givenUp = { state: 'failed', exit: 'VM quit/powerdown failed - got timeout' }

test('reports a guest after 30 s, because others are off within seconds', () => {
  expect(subjectsOf(shutdownStuck, facts(waiting(29)))).toEqual([])
  expect(subjectsOf(shutdownStuck, facts(waiting(30)))).toEqual(['guest/101'])
})

test('still reports it after PVE’s timeout', () => {
  expect(subjectsOf(shutdownStuck, facts(waiting(70, { ...givenUp, endedAt: now - 10 })))).toEqual(['guest/101'])
  expect(subjectsOf(shutdownStuck, facts(waiting(3600, { ...givenUp, endedAt: now - 3540 })))).toEqual(['guest/101'])
})

test('says whether PVE is still waiting', () => {
  expect(paramsOf(shutdownStuck, facts(waiting(70)))).not.toHaveProperty('context')
  expect(paramsOf(shutdownStuck, facts(waiting(70, { ...givenUp, endedAt: now - 10 })))).toMatchObject({
    context: 'ended',
  })
})

test('ignores a request that never reached the guest because of its lock file', () => {
  const exit = "can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout"
  expect(subjectsOf(shutdownStuck, facts(waiting(70, { state: 'failed', exit, endedAt: now - 10 })))).toEqual([])
})

test('is not ended by a second request that fails at the lock file of the first', () => {
  const second = waiting(60, { state: 'failed', exit: "can't lock file 'x' - got timeout", endedAt: now - 50 })
  expect(paramsOf(shutdownStuck, facts([waiting(300), second]))).toMatchObject({ minutes: 5 })
  const first = waiting(300, { ...givenUp, endedAt: now - 5 })
  expect(paramsOf(shutdownStuck, facts([first, second]))).toMatchObject({ context: 'ended' })
})

test('ends when the guest is off, was started again, or was stopped by another task', () => {
  const ended = waiting(600, { ...givenUp, endedAt: now - 540 })
  expect(subjectsOf(shutdownStuck, facts(ended, 'stopped'))).toEqual([])
  const anew = { tasks: testReading([ended]), guests: testReading([guest(101, { startedAt: now - 60 })]) }
  expect(subjectsOf(shutdownStuck, anew)).toEqual([])
  const off = task({ id: 'UPID:off', type: 'qmstop', subject: '101', startedAt: now - 100 })
  expect(subjectsOf(shutdownStuck, facts([ended, off]))).toEqual([])
})

test('ignores a stop that was refused meanwhile', () => {
  const refused = task({
    id: 'UPID:no',
    type: 'qmstop',
    subject: '101',
    startedAt: now - 20,
    state: 'failed',
    exit: 'got timeout',
  })
  expect(subjectsOf(shutdownStuck, facts([waiting(300), refused]))).toEqual(['guest/101'])
})

test('ignores a cancelled shutdown', () => {
  const cancelled = waiting(100, { state: 'failed', exit: 'received interrupt', endedAt: now - 90 })
  expect(subjectsOf(shutdownStuck, facts(cancelled))).toEqual([])
})

test('names the user, and how long ago it was', () => {
  expect(paramsOf(shutdownStuck, facts(waiting(300)))).toMatchObject({
    minutes: 5,
    user: 'lena@pve',
    type: 'qmshutdown',
  })
})

test('ignores tasks of offline nodes, other types of tasks, and guests that are off', () => {
  expect(subjectsOf(shutdownStuck, facts(waiting(300, { unconfirmed: true })))).toEqual([])
  expect(subjectsOf(shutdownStuck, facts(waiting(300, { type: 'qmigrate' })))).toEqual([])
  expect(subjectsOf(shutdownStuck, facts(waiting(300), 'stopped'))).toEqual([])
})

test('reports nothing for a task of an unknown guest', () => {
  expect(subjectsOf(shutdownStuck, facts(waiting(300, { subject: '999' })))).toEqual([])
})

test('a slow reboot does not hang, nor does one whose guest has started again', () => {
  const reboot = (seconds: number) => facts(waiting(seconds, { type: 'vzreboot' }))
  expect(subjectsOf(shutdownStuck, reboot(50))).toEqual([])
  expect(subjectsOf(shutdownStuck, reboot(90))).toEqual(['guest/101'])
  const guests = testReading([guest(101, { startedAt: now - 20 })])
  expect(subjectsOf(shutdownStuck, { ...reboot(90), guests })).toEqual([])
})
