import { expect, test } from 'vitest'
import { guest, paramsOf, testReading, subjectsOf } from '../../testing/inputs.ts'
import { backupJobMissing } from './backup-job-missing.ts'

test('accepts a cluster with a job, or without guests', () => {
  expect(
    subjectsOf(backupJobMissing, { backupJobs: testReading([{ id: 'b' }]), guests: testReading([guest(101)]) }),
  ).toEqual([])
  expect(subjectsOf(backupJobMissing, { backupJobs: testReading([]), guests: testReading([]) })).toEqual([])
})
test('reports a cluster without jobs', () => {
  expect(subjectsOf(backupJobMissing, { backupJobs: testReading([]), guests: testReading([guest(101)]) })).toEqual([
    'cluster/backup',
  ])
  expect(paramsOf(backupJobMissing, { backupJobs: testReading([]), guests: testReading([guest(101)]) })).toMatchObject({
    guests: 1,
  })
})
test('reports nothing for a cluster with templates only', () => {
  expect(
    subjectsOf(backupJobMissing, {
      backupJobs: testReading([]),
      guests: testReading([guest(9000, { template: true })]),
    }),
  ).toEqual([])
})
