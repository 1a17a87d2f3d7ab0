import { expect, test } from 'vitest'
import { node, subjectsOf } from '../../testing/inputs.ts'
import { lockInputs, runningBackupTask } from '../../testing/locks.ts'
import { lockOwnerUnseen } from './lock-owner-unseen.ts'

const blind = [node('alder', { unknown: 'no-right' })]

test('accepts nodes whose tasks are visible', () => {
  expect(subjectsOf(lockOwnerUnseen, lockInputs('backup', 9999))).toEqual([])
})

test('reports hidden tasks, on the guest’s node or another one', () => {
  expect(subjectsOf(lockOwnerUnseen, lockInputs('backup', 1800, [], blind))).toEqual(['guest/101/lock'])
  expect(
    subjectsOf(
      lockOwnerUnseen,
      lockInputs('backup', 1800, [], [node('alder'), node('birch', { unknown: 'no-right' })]),
    ),
  ).toHaveLength(1)
  expect(subjectsOf(lockOwnerUnseen, lockInputs('backup', 1799, [], blind))).toEqual([])
})

test('ignores hibernated guests, and locks with a visible task', () => {
  expect(subjectsOf(lockOwnerUnseen, lockInputs('suspended', 9999, [], blind))).toEqual([])
  expect(subjectsOf(lockOwnerUnseen, lockInputs('backup', 9999, [runningBackupTask()], blind))).toEqual([])
})
