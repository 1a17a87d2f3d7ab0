import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { lockInputs, observedLock, runningBackupTask } from '../../testing/locks.ts'
import { lockHeldLong } from './lock-held-long.ts'

const job = runningBackupTask({ subject: '101' })

test('accepts a lock for up to six hours, and locks without a task', () => {
  expect(subjectsOf(lockHeldLong, lockInputs('backup', 6 * 3600 - 1, [job]))).toEqual([])
  expect(subjectsOf(lockHeldLong, lockInputs('backup', 9 * 3600))).toEqual([])
})

test('reports a lock after six hours', () => {
  expect(paramsOf(lockHeldLong, lockInputs('backup', 6 * 3600, [job]))).toMatchObject({
    hours: 6,
    type: 'vzdump',
    lock: 'backup',
    context: 'named',
    operation: 'Backup',
  })
})

test('reports nothing for an unknown start time', () => {
  expect(
    subjectsOf(lockHeldLong, { ...lockInputs('backup', 9e5, [job]), observed: observedLock(9e5, 'other') }),
  ).toEqual([])
})
