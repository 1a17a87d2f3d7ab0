import type { GuestRow, RestoreTestRow } from '@steward/contracts'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { backupMetrics } from './backup-metrics.ts'

const tested = (result: RestoreTestRow['result'], at: number): RestoreTestRow => ({
  id: at,
  vmid: 101,
  at,
  run: 1,
  volume: null,
  backupAt: at,
  result,
  says: { key: '' },
  durationSec: 1,
  hasScreenshot: false,
})

test.each<[string, GuestRow['lastBackup'], RestoreTestRow[], (number | null)[]]>([
  ['unknown backups', null, [], [null, null, 0, null]],
  ['no backup', { at: null, failed: false }, [tested('skipped', 9)], [0, 0, 0, null]],
  ['only a failure', { at: null, failed: true }, [], [null, 1, 0, null]],
  ['a tested backup', { at: 5, failed: false }, [tested('unchecked', 9), tested('proven', 7)], [5, 0, 7, 0]],
  ['failures after successes', { at: 5, failed: true }, [tested('failed', 9), tested('started', 7)], [5, 1, 7, 1]],
])('a guest with %s', (_, lastBackup, restoreTests, expected) => {
  const metrics = backupMetrics({ guests: [guestRow(101, { lastBackup })], restoreTests })
  expect(metrics.map(({ samples }) => [...samples][0]?.[1] ?? null)).toEqual(expected)
})
