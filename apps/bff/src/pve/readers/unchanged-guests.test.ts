import type { PveResource } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { createUnchangedGuestTracker } from './unchanged-guests.ts'

const guest = (more: Partial<PveResource> = {}): PveResource => ({
  id: 'lxc/101',
  type: 'lxc',
  vmid: 101,
  node: 'alder',
  status: 'running',
  uptime: 100,
  cpu: 0.1,
  disk: 50,
  maxdisk: 1000,
  diskread: 7,
  ...more,
})

function restingAfter(change: Partial<PveResource>) {
  const guests = createUnchangedGuestTracker()
  guests.takeAll([guest()])
  return rest(guests, guest(change))
}

/** Processes this row, and returns whether its guest counts as unchanged. */
function rest(guests: ReturnType<typeof createUnchangedGuestTracker>, row: PveResource): boolean {
  const kept = guests.begin()(row)
  // Safe cast: the function returns either this row or the previous one.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  const rests = guests.rests(kept as PveResource)
  expect(kept === row).toBe(!rests)
  return rests
}

test('a guest counts as unchanged while only its metrics change', () => {
  expect(restingAfter({ uptime: 110, cpu: 0.9, mem: 5, disk: 55, diskread: 9 })).toBe(true)
})

test.each<[string, Partial<PveResource>]>([
  ['stops', { status: 'stopped' }],
  ['moves', { node: 'birch' }],
  ['is locked', { lock: 'backup' }],
  ['is renamed', { name: 'mail' }],
  ['was started again', { uptime: 3 }],
  ['no longer reports figures of its disks', { diskread: 0 }],
  ['fills its disk', { disk: 70 }],
])('a guest that %s counts as changed', (_, change) => {
  expect(restingAfter(change)).toBe(false)
})

test('a state that has ended counts as a change too', () => {
  const guests = createUnchangedGuestTracker()
  guests.takeAll([guest()])
  const rows = [{ lock: 'backup' }, { lock: 'backup' }, {}, {}]
  expect(rows.map((change) => rest(guests, guest(change)))).toEqual([false, true, false, true])
})

test('a disk that fills slowly eventually counts as a change', () => {
  const guests = createUnchangedGuestTracker()
  guests.takeAll([guest()])
  expect([55, 59, 65].map((disk) => rest(guests, guest({ disk })))).toEqual([true, true, false])
})

test('a new guest counts as changed, and so does a row that cannot be read', () => {
  const guests = createUnchangedGuestTracker()
  guests.takeAll([])
  const keep = guests.begin()
  for (const row of [guest(), null, 7, {}, { id: 7 }]) expect(keep(row)).toBe(row)
})
