import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { stewardDataRolledBack } from './steward-data-rolled-back.ts'

test('reports that the data was restored to an earlier state', () => {
  const fine = { fullFolder: null, backupFailure: null, rolledBackAt: null }
  expect(subjectsOf(stewardDataRolledBack, { ownData: testReading(fine) })).toEqual([])
  expect(subjectsOf(stewardDataRolledBack, { ownData: testReading({ ...fine, rolledBackAt: 1_800_000_000 }) })).toEqual(
    ['steward/data/rollback'],
  )
})
