import { expect, test } from 'vitest'
import { subjectsOf } from '../../testing/inputs.ts'
import { lockInputs, runningBackupTask } from '../../testing/locks.ts'
import { guestHalfMade } from './guest-half-made.ts'

test('accepts a guest that a running task creates, and other locks', () => {
  expect(
    subjectsOf(guestHalfMade, lockInputs('create', 9999, [runningBackupTask({ type: 'qmrestore', subject: '101' })])),
  ).toEqual([])
  expect(
    subjectsOf(guestHalfMade, lockInputs('clone', 9999, [runningBackupTask({ type: 'qmclone', subject: '100' })])),
  ).toEqual([])
  expect(subjectsOf(guestHalfMade, lockInputs('backup', 9999))).toEqual([])
})

test('reports a create or clone lock without a task after ten minutes', () => {
  for (const word of ['create', 'clone', 'import']) {
    expect(subjectsOf(guestHalfMade, lockInputs(word, 599))).toEqual([])
    expect(subjectsOf(guestHalfMade, lockInputs(word, 600))).toEqual(['guest/101/lock'])
  }
})

test('reports nothing for an empty lock', () => {
  expect(subjectsOf(guestHalfMade, lockInputs('', 9999))).toEqual([])
})
