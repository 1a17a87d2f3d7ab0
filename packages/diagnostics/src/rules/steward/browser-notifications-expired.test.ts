import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { browserNotificationsExpired } from './browser-notifications-expired.ts'

const facts = (isExpired: boolean) => ({
  failingTargets: testReading([{ id: 'phone', name: 'Phone', tries: 1, answer: '410 gone', isExpired }]),
})

test('reports a browser whose subscription has expired at once', () => {
  expect(subjectsOf(browserNotificationsExpired, facts(true))).toEqual(['steward/notifications/phone'])
  expect(paramsOf(browserNotificationsExpired, facts(true))).toMatchObject({ target: 'Phone' })
})

test('ignores a target that only fails', () => {
  expect(subjectsOf(browserNotificationsExpired, facts(false))).toEqual([])
})
