import { managed, snapshot, stopped, task } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { testCalls, testFailureHandling, testLockTimeout, testVerify } from '../../testing/step-tables.ts'

const existing: Situation = { input: { vmid: 101, name: 'before' }, 'guest.snapshots': [snapshot('before')] }
const post = 'POST /nodes/alder/qemu/101'
const rollback = `${post}/snapshot/before/rollback`

testCalls('guest-rollback', existing, [
  ['a start is requested', { input: { start: true } }, [`${rollback} start=1`]],
  ['HA runs the guest', { guest: managed('started') }, [`${post}/status/stop`, rollback]],
  [
    'HA is to start it again',
    { guest: managed('started'), input: { start: true } },
    [`${post}/status/stop`, rollback, `${post}/status/start`],
  ],
  ['HA ignores it', { guest: managed('ignored') }, [rollback]],
])

testFailureHandling('guest-rollback', existing, [
  ['HA runs the guest', { guest: managed('started') }, { stop: 'undo', rollback: 'neverRepeat targetState' }],
])

testVerify('guest-rollback', 'stop', { ...existing, guest: managed('started') }, [
  ['HA has stopped the guest', { guest: { ...stopped, ...managed('stopped') } }, 'succeeds'],
  ['HA would start it again', { guest: stopped }, 'fails'],
])

testVerify('guest-snapshot', 'take', { input: { vmid: 101, name: 'before' } }, [
  ['the snapshot exists', existing, 'succeeds'],
  ['it is unfinished', { 'guest.snapshots': [snapshot('before', { state: 'prepare' })] }, 'fails'],
  ['only another exists', { 'guest.snapshots': [snapshot('other')] }, 'fails'],
])

testFailureHandling('guest-snapshot-delete', existing, [['the name may be used again', {}, { delete: 'targetState' }]])

testLockTimeout('guest-snapshot-delete', 'delete', existing, [
  ['PVE’s clean-up holds the lock file', {}, 'is retried after 20 s'],
  ['a task of the guest holds it', { 'node.activeTasks': [task('qmshutdown', { id: '101' })] }, 'fails'],
  [
    'only another guest has a task',
    { 'node.activeTasks': [task('qmshutdown', { id: '102' })] },
    'is retried after 20 s',
  ],
])

testFailureHandling('guest-snapshot-rotate', { input: { vmid: 101, series: 'abcd', label: '2', 'keep-last': 1 } }, [
  ['the new snapshot has to succeed and stay', {}, {}],
])

testCalls('guest-snapshot', { input: { vmid: 101, name: 'before' } }, [
  ['memory is not mentioned', {}, [`${post}/snapshot snapname=before`]],
  ['memory is wanted', { input: { memory: true } }, [`${post}/snapshot snapname=before vmstate=1`]],
])
