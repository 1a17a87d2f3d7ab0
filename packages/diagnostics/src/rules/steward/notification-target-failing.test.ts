import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { notificationTargetFailing } from './notification-target-failing.ts'

const facts = (tries: number, answer = '401 unauthorized') => ({
  failingTargets: testReading([{ id: 'phone', name: 'Phone', tries, answer }]),
})

test('ignores a target that works again', () => {
  expect(subjectsOf(notificationTargetFailing, { failingTargets: testReading([]) })).toEqual([])
  expect(subjectsOf(notificationTargetFailing, facts(2))).toEqual([])
})

test('leaves a browser that has to be allowed again to another rule', () => {
  const expired = { id: 'phone', name: 'Phone', tries: 9, answer: '410 gone', isExpired: true }
  expect(subjectsOf(notificationTargetFailing, { failingTargets: testReading([expired]) })).toEqual([])
})

test('reports a target that keeps failing, with its answer', () => {
  expect(subjectsOf(notificationTargetFailing, facts(3))).toEqual(['steward/notifications/phone'])
  expect(paramsOf(notificationTargetFailing, facts(3))).toMatchObject({ target: 'Phone', answer: '401 unauthorized' })
})
