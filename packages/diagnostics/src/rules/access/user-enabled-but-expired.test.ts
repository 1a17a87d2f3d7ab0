import { expect, test } from 'vitest'
import { now, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { userEnabledButExpired } from './user-enabled-but-expired.ts'

const facts = (enable: number | undefined, expire: number | undefined) => ({
  users: testReading([{ userid: 'anna@pve', enable, expire }]),
})

test('accepts users without an expiry date, with a future one, and disabled users', () => {
  expect(subjectsOf(userEnabledButExpired, facts(1, 0))).toEqual([])
  expect(subjectsOf(userEnabledButExpired, facts(1, now + 1))).toEqual([])
  expect(subjectsOf(userEnabledButExpired, facts(0, now - 1))).toEqual([])
})

test('reports a user from the second of expiry', () => {
  expect(subjectsOf(userEnabledButExpired, facts(1, now))).toEqual(['user/anna@pve'])
  expect(paramsOf(userEnabledButExpired, facts(1, now - 3 * 86_400))).toMatchObject({ user: 'anna@pve', days: 3 })
  expect(userEnabledButExpired.offIn).toEqual(['home'])
})

test('reports nothing for missing values', () => {
  expect(subjectsOf(userEnabledButExpired, facts(undefined, undefined))).toEqual([])
  expect(subjectsOf(userEnabledButExpired, facts(undefined, now - 9))).toEqual([])
})
