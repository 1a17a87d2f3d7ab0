import { expect, test } from 'vitest'
import { subjectsOf } from '../../testing/facts.ts'
import { lockFacts, lockSince } from '../../testing/locks.ts'
import { containerMountedLong } from './container-mounted-long.ts'

test('reports a mounted container after half a day', () => {
  expect(subjectsOf(containerMountedLong, lockFacts('mounted', 12 * 3600 - 1))).toEqual([])
  expect(subjectsOf(containerMountedLong, lockFacts('mounted', 12 * 3600))).toEqual(['guest/101/lock'])
})

test('ignores other locks', () => {
  expect(subjectsOf(containerMountedLong, lockFacts('backup', 9e5))).toEqual([])
})

test('handles a lock without a start time', () => {
  expect(subjectsOf(containerMountedLong, { ...lockFacts('mounted', 9e5), observed: lockSince(0, 'x') })).toEqual([])
})
