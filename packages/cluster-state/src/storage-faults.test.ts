import type { StorageRow } from '@steward/contracts'
import { storageRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { applyStorageFaults, type StorageEvidence } from './storage-faults.ts'

const [online, gone] = [
  { name: 'tank', health: 'ONLINE' },
  { name: 'tank', health: null },
]

function judged(changes: Partial<StorageRow>, evidence: StorageEvidence, former?: StorageRow['zfsPool']) {
  const row = storageRow('pve', 'tank', changes)
  const rows = new Map([[row.id, row]])
  const before = new Map([[row.id, { ...row, ...(former && { zfsPool: former }) }]])
  applyStorageFaults(rows, { now: 1, before, nodes: new Map([['pve', { rootMax: 1000 }]]), evidenceOf: () => evidence })
  return rows.get(row.id)
}

const [dataset, onRoot, onPool] = [{ kind: 'zfspool' }, { kind: 'dir', max: 1004 }, { kind: 'dir', max: 5000 }]

test.each<[string, ...Parameters<typeof judged>]>([
  ['a storage whose pool was there before', dataset, { zfsPool: gone }, online],
  [
    'one whose pool PVE cannot import',
    dataset,
    { zfsPool: gone, error: "cannot import 'tank': no such pool" },
    undefined,
  ],
  ['a directory that has the size of the root disk', onRoot, { zfsPool: gone }, undefined],
  ['the same after a restart, before the pools are read', onRoot, {}, gone],
])('%s is not usable', (_, ...given) => {
  expect(judged(...given)).toMatchObject({ state: 'unknown', fault: { reason: 'pool-missing' }, zfsPool: gone })
})

test.each<[string, ...Parameters<typeof judged>]>([
  ['a storage on a pool that is newer than the list', dataset, { zfsPool: gone }, undefined],
  ['a directory that has its own size again', onPool, { zfsPool: gone }, gone],
  ['a storage whose pool is back', dataset, { zfsPool: online }, gone],
])('%s is usable', (_, ...given) => {
  expect(judged(...given)).toMatchObject({ state: 'available', fault: null })
})

test('a storage remembers its pool while its node is away', () => {
  expect(judged({ ...onRoot, unknown: 'node-offline' }, {}, online)?.zfsPool).toEqual(online)
})
