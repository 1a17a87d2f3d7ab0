import type { GuestRow, PageCheck } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { guestStartVerdict, guestVerdict } from './guest.ts'

const page = (state: PageCheck['state']) => ({ pageCheck: { state, status: null, since: 1 } })
const onDeadNode = { state: 'unknown', unknown: 'node-offline' } as const

test.each<[Partial<GuestRow>, string]>([
  [{}, 'works'],
  [page('up'), 'works'],
  [page('never-reached'), 'works'],
  [page('down'), 'down web-page'],
  [{ obstacle: 'storage-unusable' }, 'down storage'],
  [{ obstacle: 'storage-unusable', ...page('up') }, 'works'],
  [{ brokenByUpdate: true }, 'down update'],
  [{ brokenByUpdate: true, beingChanged: true }, 'changing'],
  [{ brokenByUpdate: true, ...page('up') }, 'works'],
  [page('starting'), 'changing'],
  [{ ...page('down'), beingChanged: true }, 'changing'],
  [{ beingChanged: true }, 'works'],
  [{ frozen: true, beingChanged: true }, 'down frozen'],
  [{ state: 'io-error', beingChanged: true }, 'down io-error'],
  [{ state: 'paused' }, 'down paused'],
  [{ state: 'stopped' }, 'down stopped'],
  [{ state: 'stopped', beingChanged: true }, 'changing'],
  [{ state: 'stopped', offOnPurpose: 'stopped-by-person', ...page('down') }, 'off'],
  [{ state: 'stopped', ha: 'stopped' }, 'off'],
  [{ state: 'stopped', ha: 'error' }, 'down stopped'],
  [{ state: 'stopped', lock: 'suspended' }, 'off'],
  [{ state: 'stopped', template: true }, 'off'],
  [{ unknown: 'statistics-stalled' }, 'unknown'],
  [onDeadNode, 'down node-offline'],
  [{ ...onDeadNode, offOnPurpose: 'not-started-at-boot' }, 'off'],
  [{ state: 'unknown', unknown: 'starting', lostWithNode: true }, 'unknown'],
  [{ state: 'unknown', unknown: 'node-silent' }, 'unknown'],
])('a guest with %j is: %s', (values, expected) => {
  const { state, reason } = guestVerdict(guestRow(100, values))
  expect([state, reason].join(' ').trim()).toBe(expected)
})

test('a guest is not down while its node may only be cut off', () => {
  const guest = guestRow(100, { ...onDeadNode, downSince: 5 })
  const seenAs = (view: object) =>
    guestVerdict(guest, { views: [{ node: guest.node, online: null, ...view } as never] })
  expect(seenAs({ notAsked: 'not-yet' }).state).toBe('unknown')
  expect(seenAs({ notAsked: null, online: [guest.node] }).state).toBe('unknown')
  expect(seenAs({ notAsked: 'offline' })).toEqual({ state: 'down', reason: 'node-offline', since: 5 })
})

test.each<[Partial<GuestRow>, string]>([
  [{}, 'possible'],
  [{ lock: 'suspended' }, 'possible'],
  [{ lock: 'backup', obstacle: 'start-failed' }, 'impossible locked'],
  [{ obstacle: 'start-failed' }, 'doubtful start-failed'],
  [{ obstacle: 'storage-gone' }, 'impossible storage-gone'],
  [onDeadNode, 'impossible node-offline'],
  [{ unknown: 'statistics-stalled' }, 'unknown'],
])('the start of a stopped guest with %j is: %s', (values, expected) => {
  const { state, reason } = guestStartVerdict(guestRow(100, { state: 'stopped', ...values }))
  expect([state, reason].join(' ').trim()).toBe(expected)
})
