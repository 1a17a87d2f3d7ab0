import { expect, test } from 'vitest'
import type { SnapshotNow } from '../../pve-reader.ts'
import { expiredSnapshots } from './rotate.ts'

const daySec = 86_400
const now = 100 * daySec
const description = 'Steward schedule abc123. Edit this text to keep the snapshot.\n'
const snapshot = (daysOld: number, more: Partial<SnapshotNow> = {}): SnapshotNow => ({
  name: `auto-abc123-${daysOld}`,
  description,
  takenAt: now - daysOld * daySec,
  state: null,
  parent: null,
  memory: false,
  ...more,
})
const expired = (snapshots: SnapshotNow[], keepCount: number | null, keepDays: number | null) =>
  expiredSnapshots(snapshots, { vmid: 101, series: 'abc123', label: '0', 'keep-last': keepCount, keepDays }, now).map(
    (name) => Number(name.split('-').at(-1)),
  )

test.each([
  [3, null, [9, 3]],
  [1, null, [9, 3, 2, 1]],
  [5, null, []],
  [null, 2, [9, 3]],
  [2, 5, [9, 3, 2]],
  [10, 5, [9]],
])('keeping %s snapshots and %s days counts the new one, and deletes the oldest first', (count, days, names) => {
  expect(
    expired(
      [2, 9, 1, 3].map((age) => snapshot(age)),
      count,
      days,
    ),
  ).toEqual(names)
})

test('snapshots of others, edited and unfinished ones neither expire nor count', () => {
  const others = [
    snapshot(1, { name: 'before-update-1' }),
    snapshot(2, { name: 'auto-def456-2' }),
    snapshot(3, { description: 'keep this one' }),
    snapshot(4, { state: 'prepare' }),
  ]
  expect(expired([...others, snapshot(5), snapshot(6)], 2, null)).toEqual([6])
})

test('the new snapshot does not expire when its time is repeated', () => {
  expect(expired([snapshot(0), snapshot(1)], 1, null)).toEqual([1])
})

test('a snapshot of unknown age does not expire by age', () => {
  expect(expired([snapshot(9, { takenAt: null })], null, 2)).toEqual([])
})
