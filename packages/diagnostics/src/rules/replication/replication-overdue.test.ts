import { expect, test } from 'vitest'
import { now, paramsOf, subjectsOf } from '../../testing/inputs.ts'
import { replicationJob, replicationInputs } from '../../testing/replication.ts'
import { replicationOverdue } from './replication-overdue.ts'

// These lists were read five seconds ago.
const late = (minutes: number, more = {}) =>
  replicationInputs([replicationJob({ next_sync: now - 5 - minutes * 60, ...more })])

test('reports a job from the threshold on', () => {
  expect(subjectsOf(replicationOverdue, late(-1))).toEqual([])
  expect(subjectsOf(replicationOverdue, late(119))).toEqual([])
  expect(paramsOf(replicationOverdue, late(120))).toMatchObject({
    guest: '100',
    node: 'alder',
    target: 'birch',
    minutes: 120,
  })
})

test('ignores failing, disabled and waiting jobs, which have their own rules', () => {
  expect(subjectsOf(replicationOverdue, late(999, { fail_count: 1 }))).toEqual([])
  expect(subjectsOf(replicationOverdue, late(999, { disable: 1 }))).toEqual([])
  expect(
    subjectsOf(replicationOverdue, replicationInputs([replicationJob({ next_sync: now - 99_999 })], 'offline')),
  ).toEqual([])
})

test('reports nothing for a job without a schedule', () => {
  expect(subjectsOf(replicationOverdue, replicationInputs([replicationJob({ next_sync: 0 }), { id: '7-0' }]))).toEqual(
    [],
  )
})
