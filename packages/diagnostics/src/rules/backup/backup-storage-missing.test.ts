import { expect, test } from 'vitest'
import { paramsOf, testReading, subjectsOf, task } from '../../testing/inputs.ts'
import { backupStorageMissing } from './backup-storage-missing.ts'

const job = (more = {}) => ({ id: 'backup-1', enabled: 1, schedule: 'daily', storage: 'nas', ...more })

const facts = (type: ReturnType<typeof job>, more = {}) => ({
  backupJobs: testReading([type]),
  storageConfig: testReading([{ storage: 'nas', type: 'nfs', ...more }]),
})
test('accepts an existing storage, and ignores disabled jobs', () => {
  expect(subjectsOf(backupStorageMissing, facts(job()))).toEqual([])
  expect(subjectsOf(backupStorageMissing, facts(job({ storage: 'gone', enabled: 0 })))).toEqual([])
})
test('reports a removed or disabled storage', () => {
  expect(paramsOf(backupStorageMissing, facts(job({ storage: 'gone' })))).toMatchObject({ storage: 'gone' })
  expect(subjectsOf(backupStorageMissing, facts(job(), { disable: 1 }))).toEqual(['job/backup-1'])
})
test('reports nothing for a job with a dump directory instead of a storage', () => {
  expect(subjectsOf(backupStorageMissing, facts(job({ storage: undefined })))).toEqual([])
})
test('accepts a disabled storage that the script of the job enables, until a backup fails', () => {
  const asleep = facts(job({ script: '/usr/local/bin/wake-pbs' }), { disable: 1 })
  const after = (state: 'ok' | 'failed') => ({ ...asleep, tasks: testReading([task({ type: 'vzdump', state })]) })
  expect(subjectsOf(backupStorageMissing, after('ok'))).toEqual([])
  expect(subjectsOf(backupStorageMissing, after('failed'))).toEqual(['job/backup-1'])
})
