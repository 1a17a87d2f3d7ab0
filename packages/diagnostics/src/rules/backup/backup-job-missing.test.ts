import { expect, test } from 'vitest'
import { guest, paramsOf, read, subjectsOf } from '../../testing/inputs.ts'
import { backupJobMissing } from './backup-job-missing.ts'

test('accepts a cluster with a job, or without guests', () => {
  expect(subjectsOf(backupJobMissing, { backupJobs: read([{ id: 'b' }]), guests: read([guest(101)]) })).toEqual([])
  expect(subjectsOf(backupJobMissing, { backupJobs: read([]), guests: read([]) })).toEqual([])
})
test('reports a cluster without jobs', () => {
  expect(subjectsOf(backupJobMissing, { backupJobs: read([]), guests: read([guest(101)]) })).toEqual(['cluster/backup'])
  expect(paramsOf(backupJobMissing, { backupJobs: read([]), guests: read([guest(101)]) })).toMatchObject({ guests: 1 })
})
test('handles a cluster with templates only', () => {
  expect(
    subjectsOf(backupJobMissing, { backupJobs: read([]), guests: read([guest(9000, { template: true })]) }),
  ).toEqual([])
})
