import { problemRankOf } from '@steward/contracts'
import { expect, test } from 'vitest'
import { groupByCause } from '../../engine/run-rules.ts'
import { backupInputs } from '../../testing/backups.ts'
import { findingsOf, node, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { lockInputs, runningBackupTask } from '../../testing/locks.ts'
import { backupFailed } from '../backup/backup-failed.ts'
import { backupJobMissing } from '../backup/backup-job-missing.ts'
import { lockLeftOver } from './lock-left-over.ts'

test('accepts guests without a lock, and locks that last on purpose', () => {
  for (const word of [null, 'suspended', 'mounted', 'create', 'clone'])
    expect(subjectsOf(lockLeftOver, lockInputs(word, 9999))).toEqual([])
})

test('reports a lock after three minutes without a task that may own it', () => {
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 179))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 180))).toEqual(['guest/101/lock'])
  expect(paramsOf(lockLeftOver, lockInputs('backup', 1200))).toMatchObject({ lock: 'backup', minutes: 20 })
})

test('reports a lock after 20 s if the task that took it broke off long ago', () => {
  const task = (more: Parameters<typeof runningBackupTask>[0]) =>
    runningBackupTask({ type: 'vzdump', subject: '101', state: 'unknown', endedAt: 1000, ...more })
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 19, [task({})]))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 20, [task({})]))).toEqual(['guest/101/lock'])
  // A task that takes a different lock, or that succeeded, does not explain this lock.
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 20, [task({ type: 'qmigrate' })]))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 20, [task({ state: 'ok' })]))).toEqual([])
})

test('accepts a running task that may own it: the guest’s own, a backup of all guests, a clone or migration on another node', () => {
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [runningBackupTask()]))).toEqual([])
  expect(
    subjectsOf(lockLeftOver, lockInputs('snapshot', 9999, [runningBackupTask({ type: 'qmsnapshot', subject: '101' })])),
  ).toEqual([])
  expect(
    subjectsOf(
      lockLeftOver,
      lockInputs('migrate', 9999, [runningBackupTask({ type: 'qmigrate', subject: '7', node: 'birch' })]),
    ),
  ).toEqual([])
})

test('accepts a backup of all guests as the owner of backup locks on its node, and a bulk action as the owner of any lock', () => {
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [runningBackupTask({ node: 'birch' })]))).toEqual([
    'guest/101/lock',
  ])
  expect(subjectsOf(lockLeftOver, lockInputs('snapshot', 9999, [runningBackupTask()]))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('suspending', 9999, [runningBackupTask()]))).toEqual(['guest/101/lock'])
  expect(subjectsOf(lockLeftOver, lockInputs('suspending', 9999, [runningBackupTask({ type: 'stopall' })]))).toEqual([])
  const bulk = runningBackupTask({ type: 'bulk-suspend', node: 'birch' })
  expect(subjectsOf(lockLeftOver, lockInputs('suspending', 9999, [bulk]))).toEqual([])
})

test('does not count consoles, tasks of other guests and unconfirmed tasks as owners', () => {
  expect(
    subjectsOf(lockLeftOver, lockInputs('backup', 9999, [runningBackupTask({ type: 'vncproxy', subject: '101' })])),
  ).toHaveLength(1)
  expect(
    subjectsOf(lockLeftOver, lockInputs('backup', 9999, [runningBackupTask({ type: 'qmstart', subject: '102' })])),
  ).toHaveLength(1)
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [runningBackupTask({ unconfirmed: true })]))).toHaveLength(
    1,
  )
})

test('ignores nodes that are offline or hide the tasks of other users', () => {
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [], [node('alder', { unknown: 'no-right' })]))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [], [node('alder', { state: 'offline' })]))).toEqual([])
  expect(subjectsOf(lockLeftOver, lockInputs('backup', 9999, [], []))).toEqual([])
})

test('the backup that has left a lock is no problem of its own', () => {
  const found = [
    ...findingsOf(backupFailed, backupInputs([{}])),
    ...findingsOf(lockLeftOver, lockInputs('backup', 999)),
  ]
  expect(groupByCause(found)).toMatchObject([
    { cause: { rule: 'lock-left-over' }, folded: [{ rule: 'backup-failed' }] },
  ])
})

test('a stale lock ranks above the advice to set up backups', () => {
  expect(problemRankOf(lockLeftOver)).toBeLessThan(problemRankOf(backupJobMissing))
})
