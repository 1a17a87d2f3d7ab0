import { expect, test } from 'vitest'
import type { Snapshot } from '../../../engine/rule-input.ts'
import { keyedTestReadings, guest, now, paramsOf, testReading, subjectsOf, task } from '../../../testing/inputs.ts'
import { snapshotUnfinished } from './snapshot-unfinished.ts'

const facts = (snapshots: Snapshot[], tasks: ReturnType<typeof task>[] = []) => ({
  guests: testReading([guest(100)]),
  snapshots: keyedTestReadings<readonly Snapshot[]>({ 100: snapshots }),
  tasks: testReading(tasks),
})
const begun = (snapstate: string | undefined): Snapshot => ({ name: 'before', snaptime: now - 90_000, snapstate })

test('accepts complete snapshots', () => {
  expect(subjectsOf(snapshotUnfinished, facts([begun(undefined), { name: 'current' }]))).toEqual([])
})

test('reports a snapshot whose creation or removal never finished', () => {
  for (const state of ['prepare', 'delete', 'commit'])
    expect(subjectsOf(snapshotUnfinished, facts([begun(state)]))).toEqual(['guest/100/snapshots'])
  expect(paramsOf(snapshotUnfinished, facts([begun('delete'), { ...begun('prepare'), name: 'two' }]))).toMatchObject({
    guest: '100',
    count: 2,
    snapshots: 'before, two',
  })
})

test('ignores a snapshot whose task was running at the reading', () => {
  const busy = task({ type: 'qmdelsnapshot', startedAt: now - 60, endedAt: null, state: 'running' })
  expect(subjectsOf(snapshotUnfinished, facts([begun('delete')], [busy]))).toEqual([])
  const over = { ...busy, startedAt: now - 900, endedAt: now - 800, state: 'failed' as const }
  expect(subjectsOf(snapshotUnfinished, facts([begun('delete')], [over]))).toHaveLength(1)
  expect(subjectsOf(snapshotUnfinished, facts([begun('delete')], [{ ...busy, subject: '101' }]))).toHaveLength(1)
})

test('waits for a second reading', () => {
  expect(snapshotUnfinished.confirmSec).toBeGreaterThan(7200)
})

test('reports nothing for an empty state', () => {
  expect(subjectsOf(snapshotUnfinished, facts([begun('')]))).toEqual([])
})
