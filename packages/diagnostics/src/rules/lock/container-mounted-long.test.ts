import { expect, test } from 'vitest'
import { subjectsOf } from '../../testing/inputs.ts'
import { lockInputs, observedLock } from '../../testing/locks.ts'
import { containerMountedLong } from './container-mounted-long.ts'

test('reports a mounted container after half a day', () => {
  expect(subjectsOf(containerMountedLong, lockInputs('mounted', 12 * 3600 - 1))).toEqual([])
  expect(subjectsOf(containerMountedLong, lockInputs('mounted', 12 * 3600))).toEqual(['guest/101/lock'])
})

test('ignores other locks', () => {
  expect(subjectsOf(containerMountedLong, lockInputs('backup', 9e5))).toEqual([])
})

test('reports nothing for a lock without a start time', () => {
  expect(subjectsOf(containerMountedLong, { ...lockInputs('mounted', 9e5), observed: observedLock(0, 'x') })).toEqual(
    [],
  )
})
