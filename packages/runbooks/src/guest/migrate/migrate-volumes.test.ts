import { expect, test } from 'vitest'
import type { LocalDisk, StorageWithUsage } from '../../pve-reader.ts'
import { readerWith, type ReaderOverrides } from '../../reader/testing.ts'
import { guest } from '../testing/guest.ts'
import { readMigrationVolumes, migrationVolumeChecks } from './migrate-volumes.ts'

const storage = (node: string): StorageWithUsage => ({
  storage: 'local',
  node,
  content: ['images'],
  shared: false,
  free: null,
  filled: null,
  active: true,
  kind: 'dir',
})
const disk = (volid: string, snapshots: readonly string[] = []): LocalDisk => ({
  volid,
  size: 1,
  cdrom: false,
  cloudInit: false,
  memory: false,
  snapshots: [...snapshots],
})

async function refused(moved: typeof guest, disks: readonly LocalDisk[], more: { chained?: boolean } = {}) {
  const pve: ReaderOverrides = {
    storage: {
      on: async (node) => [storage(node)],
      settings: async () => [{ storage: 'local', place: '', content: [], nodes: null, chained: more.chained ?? false }],
      files: async () =>
        ['local:9/base-9-disk-0.qcow2', 'local:9/base-9-disk-0.qcow2/101/vm-101-disk-0.qcow2'].map((volid) => ({
          volid,
          bytes: 1,
          takenAt: null,
          vmid: 9,
          protected: false,
        })),
    },
    guest: { replicatedTo: async () => [] },
  }
  const readings = await readMigrationVolumes(moved, 'beech', { pve: readerWith(pve), disks })
  return migrationVolumeChecks(moved, { target: 'beech', storage: null }, readings).map(({ says }) => says.key)
}

const off = { ...guest, status: 'stopped' } as const

test('a template with linked clones cannot be moved', async () => {
  const template = { ...off, template: true }
  expect(await refused(template, [disk('local:9/base-9-disk-0.qcow2')])).toEqual(['migrate.base'])
  expect(await refused(template, [disk('local:8/base-8-disk-0.qcow2')])).toEqual([])
})

test('snapshots move inside their disk’s file, but not if each is a separate file', async () => {
  const disks = [disk('local:101/vm-101-disk-0.qcow2', ['before'])]
  expect(await refused(off, disks)).toEqual([])
  expect(await refused(off, disks, { chained: true })).toEqual(['migrate.snapshots'])
})

test('a disk of the node that is passed to a VM blocks its migration, whatever storage is chosen', async () => {
  const path = '/dev/disk/by-id/ata-DISK_1'
  const pve = readerWith({ storage: { on: async (node) => [storage(node)] }, guest: { replicatedTo: async () => [] } })
  const readings = await readMigrationVolumes(guest, 'birch', { pve, disks: [disk(path)] })
  for (const chosen of [null, 'local'])
    expect(migrationVolumeChecks(guest, { target: 'birch', storage: chosen }, readings)).toMatchObject([
      { level: 'block', says: { key: 'migrate.mount', params: { mount: path } } },
    ])
})
