import { expect, test } from 'vitest'
import { thinPoolInputs } from '../../testing/disks.ts'
import { findingsOf, storage, subjectsOf } from '../../testing/inputs.ts'
import { thinPoolMetadataFilling } from './thin-pool-metadata-filling.ts'

const pool = (metadata_used: number | undefined, metadata_size: number | undefined = 1000, lv = 'data') => ({
  lv,
  vg: 'pve',
  metadata_used,
  metadata_size,
})

test('reports usage from the threshold on', () => {
  expect(subjectsOf(thinPoolMetadataFilling, thinPoolInputs([pool(849)]))).toEqual([])
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(850)]))[0]).toMatchObject({
    severity: 'warning',
    subject: { id: 'alder/pve-data' },
    params: { node: 'alder', pool: 'pve/data', percent: 85 },
  })
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(949)]))[0]?.severity).toBe('warning')
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(950)]))[0]?.severity).toBe('critical')
})

test('explains the storage on the pool if the node has only one', () => {
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(950)]))[0]?.explains).toEqual([
    { kind: 'storage', id: 'alder/local-lvm' },
  ])
  const two = [storage('alder', 'local-lvm'), storage('alder', 'fast')]
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(950)], two))[0]?.explains).toEqual([])
  expect(findingsOf(thinPoolMetadataFilling, thinPoolInputs([pool(950), pool(1, 1000, 'fast')]))[0]?.explains).toEqual(
    [],
  )
})

test('reports nothing for missing and zero sizes', () => {
  expect(
    subjectsOf(thinPoolMetadataFilling, thinPoolInputs([pool(undefined), pool(5, 0), { lv: 'data', vg: 'pve' }])),
  ).toEqual([])
  expect(subjectsOf(thinPoolMetadataFilling, thinPoolInputs([]))).toEqual([])
})
