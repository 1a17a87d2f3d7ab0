import { expect, test } from 'vitest'
import type { Subscription } from '../../engine/rule-input.ts'
import { keyedTestReadings, findingsOf, node, testReading, subjectsOf } from '../../testing/inputs.ts'
import { subscriptionExpired } from './subscription-expired.ts'

const facts = (subscription: Subscription) => ({
  nodes: testReading([node('alder')]),
  nodeSubscription: keyedTestReadings({ alder: subscription }),
})

test('accepts a valid subscription', () => {
  expect(subjectsOf(subscriptionExpired, facts({ status: 'active', nextduedate: '2027-03-01' }))).toEqual([])
})

test('reports an expired subscription', () => {
  expect(findingsOf(subscriptionExpired, facts({ status: 'expired', nextduedate: '2026-03-01' }))).toMatchObject([
    { params: { node: 'alder', status: 'expired', due: '2026-03-01' }, explains: [{ id: 'alder/enterprise' }] },
  ])
})

test('accepts a node without a subscription', () => {
  for (const status of ['notfound', 'new', '']) expect(subjectsOf(subscriptionExpired, facts({ status }))).toEqual([])
})

test('shows a dash for a missing date', () => {
  expect(findingsOf(subscriptionExpired, facts({ status: 'invalid' }))[0]?.params).toMatchObject({ due: '–' })
})
