import { emptyClusterState } from '@steward/cluster-state'
import { guestRow } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { recordReading } from '../../../pve/readers/reading-store.ts'
import { emptyRoundResults } from '../../../pve/readers/round-results.ts'
import { copiesOn } from './disks.ts'

test('the backups of a removed storage are no copy on another node', () => {
  const results = emptyRoundResults()
  const value = [{ storage: 'far', type: 'dir', content: 'backup', nodes: 'beech' }]
  recordReading(results.inputs.storageConfig, '*', { value, readAt: 1, call: '' })
  const listings = new Map(['far', 'removed'].map((id) => [id, [{ volid: `${id}:backup/a`, vmid: 101, takenAt: 1 }]]))
  const gathered = { ...results, backups: { listings: () => listings, marksOf: () => ({}) } }
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only the values that are needed here
  const view = { poller: { gathered: () => gathered, clusterState: () => emptyClusterState } } as unknown as Parameters<
    typeof copiesOn
  >[1]
  expect(copiesOn('alder', view)(guestRow(101)).backups).toEqual([
    { volid: 'far:backup/a', takenAt: 1, isOnOtherNode: true },
  ])
})
