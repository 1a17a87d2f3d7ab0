import { expect, test } from 'vitest'
import type { PveReader, StorageWithUsage } from '../../pve-reader.ts'
import { readerWith, type ReaderOverrides } from '../../reader/testing.ts'
import {
  restorePermissions,
  backupOwnerChecks,
  restoreStorageParameters,
  readBackupContents,
  replaceGuestChecks,
  restoreStorageChecks,
} from './backup-contents.ts'

const single = { rootfs: 'tank:vm-107-disk-0,size=8G', mp0: 'tank:vm-107-disk-1,mp=/data,size=512M,backup=1' }
const two = { ...single, mp0: 'fast:vm-107-disk-1,mp=/data,size=512M,backup=1', mp1: '/srv/films,mp=/films' }

test('a container’s disks are restored to their former storages, not to PVE’s default', () => {
  expect(restoreStorageParameters('lxc', single)).toEqual({ storage: 'tank' })
  expect(restoreStorageParameters('lxc', two)).toEqual({
    rootfs: 'tank:8',
    mp0: 'fast:0.5,mp=/data,backup=1',
    mp1: '/srv/films,mp=/films',
  })
  // Converting to PVE's units must not lose a KiB.
  expect(restoreStorageParameters('lxc', { ...two, rootfs: 'tank:vm-107-disk-0,size=102M' })['rootfs']).toBe(
    'tank:0.099609375',
  )
})

test('a VM’s disks return without parameters, unless their storage has changed', () => {
  const vm = { scsi0: 'tank:vm-1-disk-0,size=8G', ide2: 'nas:iso/debian.iso,media=cdrom' }
  expect(restoreStorageParameters('qemu', vm)).toEqual({})
  expect(restoreStorageParameters('qemu', vm, ['fast'])).toEqual({ storage: 'fast' })
})

const storage = (id: string, content: string[]): StorageWithUsage => ({
  storage: id,
  node: 'pve1',
  content,
  shared: false,
  free: 1,
  filled: null,
  active: true,
  kind: 'dir',
})
type Held = Awaited<ReturnType<PveReader['storage']['backupConfig']>>
const look = (held: Held, own: Held, here: StorageWithUsage[], to?: string) => {
  const pve: ReaderOverrides = {
    storage: { backupConfig: () => Promise.resolve(held), on: () => Promise.resolve(here) },
  }
  const place = { kind: 'lxc' as const, node: 'pve1', volid: 'nas:backup/vzdump-lxc-107-x.tar', own, to }
  return readBackupContents(readerWith(pve), place)
}
const blocks = (contents: Awaited<ReturnType<typeof look>>) =>
  restoreStorageChecks({ contents, kind: 'lxc', node: 'pve1' }).map(({ id, level }) => `${level} ${id}`)

test('a storage that does not accept containers is reported before anything is sent', async () => {
  const local = storage('local', ['backup', 'images'])
  const tank = storage('tank', ['rootdir'])
  expect(blocks(await look(single, null, [local, tank]))).toEqual([])
  expect(blocks(await look(single, null, [local]))).toEqual(['block storage-tank'])
  expect(await look(single, null, [local, tank], 'local')).toMatchObject({
    places: { storage: 'local' },
    unfit: ['local'],
  })
  // The former storage is not known: PVE would use `local`.
  expect(blocks(await look(null, null, [local, tank]))).toEqual(['block storage'])
})

test('if the former storage no longer exists, the disks go to the guest’s present one', async () => {
  const moved = { rootfs: 'tank:vm-107-disk-0,size=8G' }
  const old = { rootfs: 'sold:vm-107-disk-0,size=8G' }
  expect(await look(old, moved, [storage('tank', ['rootdir'])])).toMatchObject({
    places: { storage: 'tank' },
    unfit: [],
  })
})

test('the backup of another guest never replaces this one', async () => {
  const net0 = (mac: string) => `name=eth0,hwaddr=BC:24:11:00:00:${mac}`
  const contents = await look(
    { ...single, hostname: 'printer', net0: net0('01') },
    { ...single, hostname: 'dns', net0: net0('02') },
    [storage('tank', ['rootdir'])],
  )
  expect(backupOwnerChecks(contents, 'dns', { isOver: true })).toMatchObject([
    { level: 'block', says: { params: { other: 'printer' } } },
  ])
  expect(backupOwnerChecks(contents, 'dns', { isOver: false })).toMatchObject([{ level: 'warning' }])
})

test('disks that backups leave out are not deleted with the guest, and are not reported as saved', async () => {
  const here = [storage('tank', ['rootdir', 'images'])]
  const films = { ...single, mp1: 'tank:vm-107-disk-2,mp=/films,size=1T', unused0: 'tank:vm-107-disk-3' }
  const inPlace = { name: 'media', kind: 'lxc' as const, snapshots: 2, snapshotNames: ['before-update', 'clean'] }
  const contents = await look(films, films, here)
  expect(contents.unsaved).toEqual(['/films', 'unused0'])
  expect(replaceGuestChecks(contents, inPlace).map(({ id, level }) => `${level} ${id}`)).toEqual([
    'block unsaved',
    'warning snapshots',
  ])
  // The mount point is included in backups now, but was not when this one was made.
  const since = { ...films, mp1: `${films.mp1},backup=1` }
  expect((await look(films, since, here)).unsaved).toEqual(['/films', 'unused0'])
  expect((await look(since, since, here)).unsaved).toEqual(['unused0'])
})

test('it needs the permissions that PVE requires in addition to those for creating the guest', async () => {
  const contents = await look({ ...single, unprivileged: '1' }, null, [storage('tank', ['rootdir'])])
  const archive = 'nas:backup/vzdump-lxc-107-x.tar'
  const needs = (vmid: number) =>
    restorePermissions(contents, { archive, owner: 107, vmid }).map(({ path, privilege }) => `${path} ${privilege}`)
  expect(needs(107)).toEqual(['/storage/tank Datastore.AllocateSpace'])
  expect(needs(200)).toEqual([
    '/storage/nas Datastore.AllocateSpace',
    '/vms/107 VM.Backup',
    '/storage/tank Datastore.AllocateSpace',
  ])
})
