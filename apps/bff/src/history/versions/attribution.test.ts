import { expect, test } from 'vitest'
import { logEntriesAfterCall, findAuthorsInClusterLog, attributeChange } from './attribution.ts'
import { withoutSpuriousChanges } from './settings.ts'

const entry = (user: string, time: number, msg: string) => ({
  uid: '1',
  node: 'pve1',
  tag: 'qm',
  pri: 6,
  user,
  time,
  msg,
})
const change = (...keys: string[]) => ({
  after: 1000,
  at: 2000,
  changes: keys.map((key) => ({ key, from: 'a', to: key === 'tags' ? null : 'b' })),
})

test('the log names the last user who has set the changed settings of this VM', () => {
  const log = [
    entry('lena@pve', 1100, 'update VM 101: -net0 virtio,bridge=vmbr2'),
    entry('mia@pve', 1200, 'update VM 101: -digest 1f -net0 virtio,bridge=vmbr1'),
    entry('root@pam', 1300, 'update VM 101: -delete onboot,tags -memory 2048'),
    entry('jo@pve', 1400, 'update VM 1011: -net0 virtio'),
    entry('jo@pve', 2005, 'update VM 101: -net0 virtio'),
  ]
  expect(findAuthorsInClusterLog(log, '101', change('net0'))).toEqual({ by: { user: 'mia@pve', at: 1200, run: null } })
  expect(findAuthorsInClusterLog(log, '101', change('tags', 'memory'))).toMatchObject({ by: { user: 'root@pam' } })
  expect(findAuthorsInClusterLog(log, '101', change('net0', 'memory'))).toEqual({
    by: null,
    partlyBy: [
      { user: 'mia@pve', at: 1200, keys: ['net0'] },
      { user: 'root@pam', at: 1300, keys: ['memory'] },
    ],
  })
  expect(findAuthorsInClusterLog(log, '101', change('cores'))).toBeUndefined()
})

test('a user is not named for a setting that was edited in the file', () => {
  const log = [entry('pool@pve', 1100, 'update VM 101: -onboot 1')]
  for (const key of ['net0', 'boot'])
    expect(findAuthorsInClusterLog(log, '101', change(key, 'onboot'))).toEqual({
      by: null,
      partlyBy: [{ user: 'pool@pve', at: 1100, keys: ['onboot'] }],
    })
})

test('stored changes that were only another order of a list are not shown', () => {
  const content = { key: 'content', from: 'iso,images', to: 'images,iso' }
  const disabled = { key: 'disable', from: null, to: '1' }
  expect(
    withoutSpuriousChanges('storage', [content, disabled, { key: 'options', from: 'password=a', to: 'password=b' }]),
  ).toEqual([disabled])
})

test('an edit that is logged minutes after a rollback is not ascribed to the rollback', () => {
  const by = { user: 'lena@pve', at: 1000, run: 15 }
  const change = { after: 990, at: 1400, changes: [{ key: 'memory', from: '512', to: '256' }] }
  const authorsAt = (time: number) =>
    findAuthorsInClusterLog(
      logEntriesAfterCall([entry('root@pam', time, 'update VM 113: -memory 256')], by),
      '113',
      change,
    )
  expect(authorsAt(1360)).toEqual({ by: { user: 'root@pam', at: 1360, run: null } })
  expect(authorsAt(1002)).toBeUndefined()
})

test('a user who has removed a lock is not named for a later change by hand', () => {
  const act = { kind: 'shell', node: 'pve', command: { name: 'guest-unlock', kind: 'lxc', vmid: 201 } }
  const runs = JSON.parse(
    JSON.stringify([{ id: 10, steps: [{ intent: { act, at: 110, user: 'root@pam' }, endedAt: 111 }] }]),
  )
  const change = { after: 100, at: 200, changes: [{ key: 'mp0', from: '/srv/bind,mp=/data', to: null }] }
  expect(attributeChange({ kind: 'guest', subject: '201' }, change, { tasks: [], runs, last: null })).toBeNull()
})

test('a pending setting that was removed with revert has its author', () => {
  const parameters = { revert: 'tags' }
  const act = { kind: 'pve', method: 'PUT', path: '/nodes/pve/lxc/201/config', parameters }
  const runs = JSON.parse(JSON.stringify([{ id: 10, steps: [{ intent: { act, at: 1100, user: 'lena@pve' } }] }]))
  expect(attributeChange({ kind: 'guest', subject: '201' }, change('tags'), { tasks: [], runs, last: null })).toEqual({
    user: 'lena@pve',
    at: 1100,
    run: 10,
  })
  const log = [entry('mia@pve', 1200, 'update VM 101: -delete onboot -revert tags')]
  expect(findAuthorsInClusterLog(log, '101', change('tags'))).toMatchObject({ by: { user: 'mia@pve' } })
})

test('the storage of a new disk pool has the author of the pool', () => {
  const act = {
    kind: 'pve',
    method: 'POST',
    path: '/nodes/pve/disks/zfs',
    parameters: { name: 'tank', add_storage: '1' },
  }
  const runs = JSON.parse(JSON.stringify([{ id: 10, steps: [{ intent: { act, at: 1100, user: 'lena@pve' } }] }]))
  const added = { ...change(), changes: [{ key: 'type', from: null, to: 'zfspool' }] }
  const runOf = (subject: string) =>
    attributeChange({ kind: 'storage', subject }, added, { tasks: [], runs, last: null })?.run
  expect([runOf('tank'), runOf('nas')]).toEqual([10, undefined])
})
