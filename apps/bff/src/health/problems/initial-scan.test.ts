import type { RuleOutcome } from '@steward/diagnostics'
import { expect, test } from 'vitest'
import {
  beginInitialScan,
  parseInitialScan,
  finishedInitialScan,
  advanceInitialScan,
  deferredNotifyTimeOf,
} from './initial-scan.ts'
import { emptyObservations, serializeObservations } from './observations.ts'

const day = 24 * 3600
const scan = beginInitialScan(1000, [{ id: 'quick' }, { id: 'slow' }])
const outcomes = (slow: RuleOutcome) =>
  new Map<string, RuleOutcome>([
    ['quick', { rule: 'quick', state: 'ok', unseen: [] }],
    ['slow', slow],
  ])
const subject = { kind: 'guest', id: '101' } as const
const unread = { reason: 'not-read-yet', message: '' } as const
const partly: RuleOutcome = { rule: 'slow', state: 'ok', unseen: [{ part: 'snapshots', key: '101', missing: unread }] }

test('problems found in the first round of checks existed before; later ones count as new', () => {
  expect(deferredNotifyTimeOf(scan, { rule: 'quick', subject })).toBe(1000 + day)
  expect(advanceInitialScan(scan, outcomes(partly), false)).toBe(scan)
  const later = advanceInitialScan(scan, outcomes(partly), true)
  expect(deferredNotifyTimeOf(later, { rule: 'quick', subject })).toBeNull()
  // Some guests have not been checked yet.
  expect(deferredNotifyTimeOf(later, { rule: 'slow', subject })).toBe(1000 + day)
  const done = advanceInitialScan(later, outcomes({ rule: 'slow', state: 'ok', unseen: [] }), true)
  expect(deferredNotifyTimeOf(done, { rule: 'slow', subject })).toBeNull()
})

test('a new problem on a guest that was checked before counts as new, even while others wait for their first check', () => {
  const found = (id: string) => ({ rule: 'slow', subject: { kind: 'guest', id } as const })
  expect(deferredNotifyTimeOf(scan, found('101'), partly)).toBe(1000 + day)
  expect(deferredNotifyTimeOf(scan, found('102'), partly)).toBeNull()
})

test("if PVE's data say when a problem began, that decides", () => {
  expect(deferredNotifyTimeOf(scan, { rule: 'quick', subject, began: 1001 })).toBeNull()
  const done = { ...scan, open: [] }
  expect(deferredNotifyTimeOf(done, { rule: 'quick', subject, began: 1000 })).toBe(1000 + day)
  expect(deferredNotifyTimeOf(done, { rule: 'quick', subject, began: 1001 })).toBeNull()
})

test('a restart continues the first round, and data of an earlier release counts as a known cluster', () => {
  expect(parseInitialScan(null)).toBeNull()
  expect(parseInitialScan(serializeObservations(emptyObservations, null, null))).toBeNull()
  expect(parseInitialScan(serializeObservations(emptyObservations, null, scan))).toEqual(scan)
  expect(parseInitialScan('{"lookedAt":5,"lockSince":[],"nodeOfflineSince":[],"stateSince":[],"storageUsed":[]}')).toBe(
    finishedInitialScan,
  )
})
