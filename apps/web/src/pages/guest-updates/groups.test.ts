import { expect, test } from 'vitest'
import { groupGuests, type GuestLine, mayJoinBatch, timelineOf } from './groups.ts'

const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
const line = (vmid: number, more: object = {}) =>
  ({
    vmid,
    guest: { state: 'running' },
    settings,
    mayConfigure: true,
    isSupported: true,
    obstacle: null,
    last: null,
    count: { packages: 1 },
    estimate: { saveSec: 0, installSec: vmid, rebootSec: 0, checkSec: 0 },
    ...more,
  }) as GuestLine

test('a guest only counts as up to date after a successful check while it runs', () => {
  const count = { packages: 0 }
  const { upToDate, unchecked } = groupGuests([
    line(1, { count }),
    line(2, { count, obstacle: { key: 'guest-update.count-refresh' } }),
    line(3, { count, guest: { state: 'stopped' } }),
    line(4, { count: null }),
  ])
  expect([upToDate, unchecked].map((lines) => lines.map(({ vmid }) => vmid))).toEqual([[1], [2, 3, 4]])
})

test('removals and versions that broke the guest keep it out of a batch', () => {
  const lines = [line(1), line(2, { count: { needsReview: true } }), line(3, { count: { brokeBefore: true } })]
  expect(lines.map(mayJoinBatch)).toEqual([true, false, false])
})

test('two guests are updated at a time, and a critical one after all others', () => {
  const lines = [line(100), line(30), line(50), line(10, { settings: { ...settings, isCritical: true } })]
  const { startsAt, totalSec } = timelineOf(lines, 2)
  expect([[...startsAt.values()], totalSec]).toEqual([[0, 0, 30, 100], 110])
})
