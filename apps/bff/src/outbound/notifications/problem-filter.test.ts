import type { FindingRow, GuestRow, NotificationFilter } from '@steward/contracts'
import { expect, test } from 'vitest'
import { createProblemFilter } from './problem-filter.ts'
import { testProblem } from './testing/helpers.ts'

// Only a guest's tags are needed.
// oxlint-disable-next-line typescript/no-unsafe-type-assertion
const guests = new Map([['105', { id: '105', tags: ['media'] } as unknown as GuestRow]])
const isSent = (row: FindingRow, route: Partial<NotificationFilter>, target = 'phone') =>
  createProblemFilter({
    target,
    route: { clusters: [], areas: [], tags: [], ...route },
    cluster: { id: 'home', guests },
  })(row)

const node = testProblem('node-offline:node/ash')
const guest = testProblem('guest-io-error:guest/105', { area: 'guest', subject: { kind: 'guest', id: '105/scsi0' } })

test('without a route, every problem is reported', () => {
  expect([node, guest].map((row) => isSent(row, {}))).toEqual([true, true])
})

test('clusters, areas and tags each narrow the selection', () => {
  expect([node, guest].map((row) => isSent(row, { clusters: ['office'] }))).toEqual([false, false])
  expect([node, guest].map((row) => isSent(row, { clusters: ['home'], areas: ['guest'] }))).toEqual([false, true])
  expect([node, guest].map((row) => isSent(row, { tags: ['media', 'lab'] }))).toEqual([false, true])
  expect(isSent(guest, { areas: ['node'], tags: ['media'] })).toBe(false)
})

test('an unreadable cluster is reported to every target of that cluster', () => {
  const blind = testProblem('blind-away:cluster/home', { rule: 'blind-away', area: 'steward' })
  expect(isSent(blind, { tags: ['media'] })).toBe(true)
  expect(isSent(blind, { clusters: ['office'] })).toBe(false)
})

test('a target gets no message about its own failure', () => {
  const failing = testProblem('notification-target-failing:steward/notifications/phone', {
    subject: { kind: 'steward', id: 'notifications/phone' },
  })
  expect(isSent(failing, {})).toBe(false)
  expect(isSent(failing, {}, 'mail')).toBe(true)
})
