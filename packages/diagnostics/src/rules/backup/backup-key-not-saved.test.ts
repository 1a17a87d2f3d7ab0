import { expect, test } from 'vitest'
import { subjectsOf, testReading } from '../../testing/inputs.ts'
import { backupKeyNotSaved } from './backup-key-not-saved.ts'

const subjects = (key?: string) =>
  subjectsOf(backupKeyNotSaved, {
    storageConfig: testReading([{ storage: 'pbs', type: 'pbs', ...(key !== undefined && { 'encryption-key': key }) }]),
  })

test('accepts a storage without a key', () => {
  expect(subjects()).toEqual([])
})
test('reports each key as a problem of its own', () => {
  expect(subjects('8c:2f:5e:0d:41:7a:93:b6:00:11')).toEqual(['storage/pbs/8c:2f:5e:0d:41:7a:93:b6'])
  expect(subjects('11:2f:5e:0d:41:7a:93:b6:00:11')).toEqual(['storage/pbs/11:2f:5e:0d:41:7a:93:b6'])
})
test('reports an old key that has no fingerprint', () => {
  expect(subjects('1')).toEqual(['storage/pbs/1'])
})
