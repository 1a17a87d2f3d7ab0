import { expect, test } from 'vitest'
import { thinPoolInputs } from '../../testing/disks.ts'
import { findingsOf, storage, subjectsOf } from '../../testing/inputs.ts'
import { thinPoolDataFilling } from './thin-pool-data-filling.ts'

const pool = (used: number | undefined, lv_size: number | undefined = 1000, lv = 'data') => ({
  lv,
  vg: 'pve',
  used,
  lv_size,
})

test('reports usage from the threshold on', () => {
  expect(subjectsOf(thinPoolDataFilling, thinPoolInputs([pool(849)]))).toEqual([])
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(850)]))[0]).toMatchObject({
    severity: 'warning',
    subject: { id: 'alder/pve-data' },
    params: { node: 'alder', pool: 'pve/data', percent: 85 },
  })
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(949)]))[0]?.severity).toBe('warning')
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(950)]))[0]?.severity).toBe('critical')
})

test('explains the storage on the pool if the node has only one', () => {
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(950)]))[0]?.explains).toEqual([
    { kind: 'storage', id: 'alder/local-lvm' },
  ])
  const two = [storage('alder', 'local-lvm'), storage('alder', 'fast')]
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(950)], two))[0]?.explains).toEqual([])
  expect(findingsOf(thinPoolDataFilling, thinPoolInputs([pool(950), pool(1, 1000, 'fast')]))[0]?.explains).toEqual([])
})

test('reports nothing for missing and zero sizes', () => {
  expect(
    subjectsOf(thinPoolDataFilling, thinPoolInputs([pool(undefined), pool(5, 0), { lv: 'data', vg: 'pve' }])),
  ).toEqual([])
  expect(subjectsOf(thinPoolDataFilling, thinPoolInputs([]))).toEqual([])
})
