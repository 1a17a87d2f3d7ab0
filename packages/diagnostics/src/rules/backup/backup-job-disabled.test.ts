import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { backupJobDisabled } from './backup-job-disabled.ts'

const job = (more = {}) => ({ id: 'backup-1', enabled: 1, schedule: 'daily', storage: 'nas', ...more })

test('accepts an enabled job, for which PVE leaves the key out', () => {
  expect(subjectsOf(backupJobDisabled, { backupJobs: testReading([job(), job({ enabled: undefined })]) })).toEqual([])
})
test('reports a disabled job', () => {
  expect(subjectsOf(backupJobDisabled, { backupJobs: testReading([job({ enabled: 0 })]) })).toEqual(['job/backup-1'])
})
test('reports nothing for an empty list of jobs', () => {
  expect(subjectsOf(backupJobDisabled, { backupJobs: testReading([]) })).toEqual([])
})
