import type { StorageRow } from '@steward/contracts'
import { guestRow as guest } from '@steward/contracts/testing'
import { expect, test } from 'vitest'
import { indexFindingsBySubject } from '../../cluster/findings-by-subject.ts'
import { sortVolumes, filterVolumes, volumeOwnerOf, shortVolumeName, usageByGuest } from './content.ts'
import { sortAndGroupStorages, filterStorageLines, storageFilterStateOf, toStorageLines } from './lines.ts'

const row = (node: string, storage: string, given: Partial<StorageRow> = {}): StorageRow => ({
  id: `${node}/${storage}`,
  node,
  storage,
  state: 'available',
  fault: null,
  unknown: null,
  kind: 'dir',
  content: ['iso'],
  shared: false,
  used: 50,
  max: 100,
  free: null,
  ...given,
})
const nothingFound = indexFindingsBySubject([], 1)

test('a shared storage is one line, a local one a line for each node', () => {
  const shared = { shared: true, kind: 'nfs', content: ['backup'] }
  const lines = toStorageLines(
    [
      row('alder', 'local'),
      row('birch', 'local'),
      row('birch', 'nas', { ...shared, unknown: 'statistics-stalled', content: [] }),
      row('alder', 'nas', shared),
    ],
    nothingFound,
  )
  expect(lines.map(({ id }) => id)).toEqual(['alder/local', 'birch/local', 'nas'])
  expect(lines[2]).toMatchObject({ content: ['backup'], fraction: 0.5, unknown: null })
  expect(filterStorageLines(lines, { node: 'birch', content: 'backup' }, () => '').map(({ id }) => id)).toEqual(['nas'])
  const byNode = sortAndGroupStorages(lines, { column: 'storage', descending: false }, 'node')
  expect(byNode.map(({ id }) => id)).toEqual(['nas', 'alder/local', 'birch/local'])
})

test('what is not known is neither full nor available', () => {
  const findings = indexFindingsBySubject([], 1, { storage: { warn: 85, critical: 95 } })
  const rows = [row('alder', 'a', { unknown: 'no-right', used: null, max: null }), row('alder', 'b', { used: 95 })]
  const [lost, full] = toStorageLines(rows, findings)
  expect(lost && storageFilterStateOf(lost)).toBe('unknown')
  expect(full && storageFilterStateOf(full)).toBe('full')
})

const disk = { volid: 'local:105/vm-105-disk-0.qcow2', content: 'images', vmid: 105, size: 10 }
const at = { node: 'alder', shared: false, guests: [guest(104), guest(106, { node: 'birch' })] }

test('the owner of a volume is said with care', () => {
  expect(volumeOwnerOf({ ...disk, vmid: 104 }, at)).toEqual({ kind: 'guest', id: '104', name: 'guest-104' })
  expect(volumeOwnerOf({ ...disk, vmid: 106 }, at)).toMatchObject({ kind: 'elsewhere', node: 'birch' })
  expect(volumeOwnerOf({ ...disk, vmid: 106 }, { ...at, shared: true }).kind).toBe('guest')
  expect(volumeOwnerOf({ ...disk, vmid: 106, content: 'backup' }, at).kind).toBe('guest')
  expect(volumeOwnerOf(disk, at)).toEqual({ kind: 'orphan', id: '105' })
  // Before the guests are read, no owner counts as missing.
  expect(volumeOwnerOf(disk, { ...at, guests: null }).kind).toBe('unknown')
  expect(volumeOwnerOf({ volid: 'local:iso/a.iso', content: 'iso', size: 1 }, at).kind).toBe('none')
})

test('volumes are found, brought into order and added up', () => {
  const volumes = [
    { volid: 'nas:backup/a', content: 'backup', vmid: 104, size: 3, ctime: 10, notes: 'before upgrade' },
    { volid: 'nas:backup/b', content: 'backup', vmid: 104, size: 4, ctime: 20 },
    { volid: 'nas:iso/x.iso', content: 'iso', size: 99 },
    disk,
  ]
  expect(filterVolumes(volumes, { q: 'UPGRADE' })).toHaveLength(1)
  expect(filterVolumes(volumes, { content: 'backup', guest: '104' })).toHaveLength(2)
  expect(sortVolumes(volumes, null).map(({ volid }) => shortVolumeName(volid))).toEqual([
    'backup/b',
    'backup/a',
    '105/vm-105-disk-0.qcow2',
    'iso/x.iso',
  ])
  expect(usageByGuest(volumes)).toEqual([
    { id: '105', disks: 10, backups: 0, count: 1 },
    { id: '104', disks: 0, backups: 7, count: 2 },
  ])
})
