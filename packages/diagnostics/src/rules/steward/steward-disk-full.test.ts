import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { stewardDiskFull } from './steward-disk-full.ts'

test('reports that the disk of the data directory is full', () => {
  const fine = { fullFolder: null, backupFailure: null, rolledBackAt: null }
  expect(subjectsOf(stewardDiskFull, { ownData: testReading(fine) })).toEqual([])
  expect(subjectsOf(stewardDiskFull, { ownData: testReading({ ...fine, fullFolder: '/data' }) })).toEqual([
    'steward/data/disk',
  ])
})
