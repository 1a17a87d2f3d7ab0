import { expect, test } from 'vitest'
import { repairsOf } from '../../engine/repairs.ts'
import { findingsOf, keyedTestReadings, node, now, storage, testReading } from '../../testing/inputs.ts'
import { storageUnavailable } from './storage-unavailable.ts'
import { zfsPoolMissing } from './zfs-pool-missing.ts'

const lost = (name: string, kind: string, error: string | null) =>
  storage('pve', name, {
    kind,
    state: 'unknown',
    unknown: 'read-failed',
    zfsPool: { name: 'tank', health: null },
    fault: { reason: 'pool-missing', since: now, error },
  })
const inputs = (...rows: ReturnType<typeof lost>[]) => ({
  storages: testReading(rows),
  nodes: testReading([node('pve')]),
  guests: testReading([]),
  guestConfigs: keyedTestReadings<never>({}),
})
const foreign =
  "could not activate storage 'tank', zfs error: The pool can be imported, use 'zpool import -f' to import the pool."

test('a pool has one problem, which names its storages and the directory that fills the root disk', () => {
  const given = inputs(lost('tank', 'zfspool', foreign), lost('other', 'zfspool', foreign), lost('dumps', 'dir', null))
  expect(findingsOf(zfsPoolMissing, given)).toMatchObject([
    {
      severity: 'critical',
      params: { storages: 'dumps, other, tank', directories: 'dumps', context: 'foreignWithDirectory' },
    },
  ])
  expect(findingsOf(storageUnavailable, given)).toEqual([])
})

test.each([
  [foreign, 'zfs-pool-import'],
  [null, 'zfs-pool-import'],
  ["zfs error: cannot import 'tank': no such pool available", 'storage-edit'],
])('the import is only offered where it helps: %s', (error, runbook) => {
  const [problem] = findingsOf(zfsPoolMissing, inputs(lost('tank', 'zfspool', error)))
  expect(problem && repairsOf(zfsPoolMissing, problem)[0]?.runbook).toBe(runbook)
})
