import { keptDescription } from '@steward/contracts'
import { expect, test } from 'vitest'
import { isUpdateSnapshot } from '../../guest-update/save-steps.ts'
import { label, saved } from '../../guest-update/testing/situations.ts'
import type { SnapshotNow } from '../../pve-reader.ts'
import { savePointDescription, savePointNameAt, savePointOf } from '../../shared/save-point-name.ts'
import { now, snapshot } from '../../testing/samples.ts'
import { planIn } from '../../testing/tables.ts'
import { expiredSnapshots } from './rotate.ts'

const keep = (given: SnapshotNow) => ({ ...given, description: keptDescription(given) ?? given.description ?? '' })
const point = snapshot(savePointNameAt(now), { description: savePointDescription({ label: 'Move', until: now }) })

test('a kept snapshot of an update or a schedule no longer expires', () => {
  expect(isUpdateSnapshot(keep(saved), label)).toBe(false)
  const old = snapshot('auto-abcd-1', { description: 'Steward schedule abcd. Edit this text to keep the snapshot.\n' })
  const input = { vmid: 101, series: 'abcd', label: '2', 'keep-last': 1, keepDays: null }
  expect([old, keep(old)].map((given) => expiredSnapshots([given], input, now))).toEqual([[old.name], []])
})

test.each([
  [{}, true],
  [{ evenIfKept: true }, false],
])('a kept save point stays one, and its removal with %j is needless: %s', async (more, expected) => {
  expect(savePointOf(keep(point))).toMatchObject({ label: 'Move', isKept: true })
  const situation = { input: { name: point.name, vmids: [101], ...more }, 'guest.snapshots': [keep(point)] }
  const { book, input, plan } = await planIn('save-point-remove', situation)
  expect(book.isNeedless?.(input, plan.readings)).toBe(expected)
})
