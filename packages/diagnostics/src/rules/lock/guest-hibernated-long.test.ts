import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/facts.ts'
import { lockFacts } from '../../testing/locks.ts'
import { guestHibernatedLong } from './guest-hibernated-long.ts'

const day = 86_400

test('accepts a guest that was hibernated less than two weeks ago, and other locks', () => {
  expect(subjectsOf(guestHibernatedLong, lockFacts('suspended', 14 * day - 1))).toEqual([])
  expect(subjectsOf(guestHibernatedLong, lockFacts('backup', 30 * day))).toEqual([])
})

test('reports a guest after two weeks', () => {
  expect(paramsOf(guestHibernatedLong, lockFacts('suspended', 14 * day))).toMatchObject({ days: 14 })
})

test('handles a clock that was set back', () => {
  expect(subjectsOf(guestHibernatedLong, lockFacts('suspended', -5))).toEqual([])
})
