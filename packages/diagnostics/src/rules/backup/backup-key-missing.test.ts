import { expect, test } from 'vitest'
import { keyedTestReadings, paramsOf, storage, subjectsOf, testReading } from '../../testing/inputs.ts'
import { backupKeyMissing } from './backup-key-missing.ts'

const lacking = (...fingerprints: string[]) => ({
  storages: testReading(['alder', 'birch'].map((node) => storage(node, 'pbs', { kind: 'pbs', shared: true }))),
  newestBackups: keyedTestReadings({
    pbs: [
      { vmid: 100, takenAt: 1 },
      ...fingerprints.map((fingerprint, at) => ({ vmid: 101 + at, takenAt: 1, missingKey: { fingerprint, count: 2 } })),
    ],
  }),
})

test('accepts a storage that can open all its backups', () => {
  expect(subjectsOf(backupKeyMissing, lacking())).toEqual([])
})
test('reports each missing key once, with the number of its backups', () => {
  expect(subjectsOf(backupKeyMissing, lacking('aa', 'bb', 'aa'))).toEqual(['storage/pbs/aa', 'storage/pbs/bb'])
  expect(paramsOf(backupKeyMissing, lacking('aa', 'aa'))).toEqual({
    node: 'alder',
    storage: 'pbs',
    fingerprint: 'aa',
    count: 4,
  })
})
