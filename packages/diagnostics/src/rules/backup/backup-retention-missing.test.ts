import { expect, test } from 'vitest'
import { testReading, subjectsOf } from '../../testing/inputs.ts'
import { backupRetentionMissing } from './backup-retention-missing.ts'

const job = (more = {}) => ({ id: 'backup-1', enabled: 1, schedule: 'daily', storage: 'nas', ...more })

const facts = (overrides: object, more: object = {}) => ({
  backupJobs: testReading([job(overrides)]),
  storageConfig: testReading([{ storage: 'nas', type: 'nfs', ...more }]),
})
test('accepts a limit in the job or the storage, as text or as an object', () => {
  expect(subjectsOf(backupRetentionMissing, facts({ 'prune-backups': 'keep-daily=7' }))).toEqual([])
  expect(subjectsOf(backupRetentionMissing, facts({ 'prune-backups': { 'keep-last': '3' } }))).toEqual([])
  expect(subjectsOf(backupRetentionMissing, facts({}, { 'prune-backups': 'keep-weekly=4' }))).toEqual([])
})
test('reports a missing limit, and keep-all', () => {
  expect(subjectsOf(backupRetentionMissing, facts({}))).toEqual(['job/backup-1'])
  expect(subjectsOf(backupRetentionMissing, facts({ 'prune-backups': 'keep-all=1' }))).toHaveLength(1)
  expect(subjectsOf(backupRetentionMissing, facts({ 'prune-backups': 'keep-last=0' }))).toHaveLength(1)
})
test('ignores backup servers, which prune themselves, and missing storages, which have their own rule', () => {
  expect(subjectsOf(backupRetentionMissing, facts({}, { type: 'pbs' }))).toEqual([])
  expect(subjectsOf(backupRetentionMissing, facts({ storage: 'gone' }))).toEqual([])
})
test('reports a retention that is a number or null', () => {
  for (const odd of [5, null])
    expect(subjectsOf(backupRetentionMissing, facts({ 'prune-backups': odd }))).toHaveLength(1)
})
