import { expect, test } from 'vitest'
import { paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { lockInputs } from '../../testing/locks.ts'
import { guestHibernatedLong } from './guest-hibernated-long.ts'

const day = 86_400

test('accepts a guest that was hibernated less than two weeks ago, and other locks', () => {
  expect(subjectsOf(guestHibernatedLong, lockInputs('suspended', 14 * day - 1))).toEqual([])
  expect(subjectsOf(guestHibernatedLong, lockInputs('backup', 30 * day))).toEqual([])
})

test('reports a guest after two weeks', () => {
  expect(paramsOf(guestHibernatedLong, lockInputs('suspended', 14 * day))).toMatchObject({ days: 14 })
})

test('reports nothing for a clock that was set back', () => {
  expect(subjectsOf(guestHibernatedLong, lockInputs('suspended', -5))).toEqual([])
})
