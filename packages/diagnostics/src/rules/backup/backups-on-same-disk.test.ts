import { usualNode } from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import type { NewestBackups } from '../../engine/rule-input.ts'
import { layoutInputs } from '../../testing/disks.ts'
import { vmInputs } from '../../testing/guests.ts'
import { findingsOf, keyedTestReadings, testReading } from '../../testing/inputs.ts'
import { backupsOnSameDisk } from './backups-on-same-disk.ts'

const one = vmInputs({}).guests.value.map(({ vmid }) => ({ vmid, takenAt: 1 }))
const found = (storage: string, listings: Record<string, NewestBackups>) =>
  findingsOf(backupsOnSameDisk, {
    ...vmInputs({ scsi0: `${storage}:vm-101-disk-0` }),
    ...layoutInputs(usualNode),
    storageConfig: testReading(usualNode.storages),
    backupJobs: testReading([{ id: 'nightly', all: 1, storage: 'local' }]),
    newestBackups: keyedTestReadings(listings),
  })

test('names the disk and the job', () => {
  expect(found('fast', { 'alder/local': one, nas: [] })).toMatchObject([
    { params: { disk: '/dev/sda', count: 1, storages: 'local', job: 'nightly' } },
  ])
})

test.each([
  ['is on another disk', 'tank', { 'alder/local': one, nas: [] }],
  ['has a second backup', 'fast', { 'alder/local': one, nas: one }],
  ['has a backup on another node', 'fast', { 'alder/local': one, 'birch/local': one, nas: [] }],
  ['may have a backup on an unread storage', 'fast', { 'alder/local': one }],
  ['has no backup, which is another problem', 'fast', { 'alder/local': [], nas: [] }],
])('accepts a guest that %s', (_, storage, listings) => {
  expect(found(storage, listings)).toEqual([])
})
