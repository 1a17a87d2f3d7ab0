import type { Outcome } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import { beginLook, firstLookOf, finishedFirstLook, lookOn, tellFromOf } from './first-look.ts'
import { nothingObserved, packObserved } from './observe.ts'

const day = 24 * 3600
const scan = beginLook(1000, [{ id: 'quick' }, { id: 'slow' }])
const outcomes = (slow: Outcome) =>
  new Map<string, Outcome>([
    ['quick', { rule: 'quick', state: 'ok', unseen: [] }],
    ['slow', slow],
  ])
const subject = { kind: 'guest', id: '101' } as const
const unread = { reason: 'not-read-yet', message: '' } as const
const partly: Outcome = { rule: 'slow', state: 'ok', unseen: [{ part: 'snapshots', key: '101', missing: unread }] }

test('problems found in the first round of checks existed before; later ones count as new', () => {
  expect(tellFromOf(scan, { rule: 'quick', subject })).toBe(1000 + day)
  expect(lookOn(scan, outcomes(partly), false)).toBe(scan)
  const later = lookOn(scan, outcomes(partly), true)
  expect(tellFromOf(later, { rule: 'quick', subject })).toBeNull()
  // Some guests have not been checked yet.
  expect(tellFromOf(later, { rule: 'slow', subject })).toBe(1000 + day)
  const done = lookOn(later, outcomes({ rule: 'slow', state: 'ok', unseen: [] }), true)
  expect(tellFromOf(done, { rule: 'slow', subject })).toBeNull()
})

test('a new problem on a guest that was checked before counts as new, even while others wait for their first check', () => {
  const found = (id: string) => ({ rule: 'slow', subject: { kind: 'guest', id } as const })
  expect(tellFromOf(scan, found('101'), partly)).toBe(1000 + day)
  expect(tellFromOf(scan, found('102'), partly)).toBeNull()
})

test("if PVE's data say when a problem began, that decides", () => {
  expect(tellFromOf(scan, { rule: 'quick', subject, began: 1001 })).toBeNull()
  const done = { ...scan, open: [] }
  expect(tellFromOf(done, { rule: 'quick', subject, began: 1000 })).toBe(1000 + day)
  expect(tellFromOf(done, { rule: 'quick', subject, began: 1001 })).toBeNull()
})

test('a restart continues the first round, and data of an earlier release counts as a known cluster', () => {
  expect(firstLookOf(null)).toBeNull()
  expect(firstLookOf(packObserved(nothingObserved, null, null))).toBeNull()
  expect(firstLookOf(packObserved(nothingObserved, null, scan))).toEqual(scan)
  expect(firstLookOf('{"lookedAt":5,"lockSince":[],"nodeOfflineSince":[],"stateSince":[],"storageUsed":[]}')).toBe(
    finishedFirstLook,
  )
})
