import { expect, test } from 'vitest'
import type { ContainerMount, GuestFileSystem } from '../../reader/application-reports.ts'
import { coverageOf } from './coverage.ts'
import { container, listing, project } from './testing/situations.ts'

type Guest = Parameters<typeof coverageOf>[2]

const vm: Guest = {
  kind: 'qemu',
  method: 'snapshot',
  config: { scsi0: 'a:vm-1-disk-0', scsi1: 'a:vm-1-disk-1,backup=0' },
}
const ct: Guest = {
  kind: 'lxc',
  method: 'snapshot',
  config: {
    rootfs: 'a:subvol-1-disk-0',
    mp0: 'a:subvol-1-disk-1,mp=/data/',
    mp1: '/tank/media,mp=/media',
    mp2: 'a:subvol-1-disk-2,mp=/saved,backup=1',
    'lxc.mount.entry': '/dev/dri dev/dri none bind\n/tank/my\\040books my\\040books none bind',
  },
}
const backedUp = (guest: Guest): Guest => ({ ...guest, method: 'backup' })

const at = (path: string, more: Partial<GuestFileSystem> = {}): GuestFileSystem => ({
  path,
  type: 'ext4',
  source: 'source',
  isOnVirtualDisk: true,
  disks: ['scsi0'],
  ...more,
})
const on = (...fileSystems: GuestFileSystem[]) => ({ fileSystems })
const inventory = listing({ dataRoot: { path: '/var/lib/docker', freeBytes: 1, ...on(at('/')) } })
const unmatched: GuestFileSystem = { path: '/d', type: 'zfs', source: 'pool', isOnVirtualDisk: true }

test.each<[string, Guest, Partial<ContainerMount>, string]>([
  ['a virtual disk', vm, on(at('/')), 'covered'],
  ['a share that is read-only', vm, { ...on(at('/n', { type: 'cifs' })), isReadOnly: true }, ''],
  ['memory', vm, on(at('/tmp', { type: 'tmpfs' })), ''],
  ['a volume in memory', vm, { driver: 'tmpfs' }, ''],
  ['an unread path of the kernel', vm, { path: '/sys/class' }, ''],
  ['an unread path', vm, {}, 'unknown'],
  ['a share', vm, on(at('/n', { type: 'fuse.rclone' })), 'share'],
  ['a share below it', vm, on(at('/'), at('/srv/n', { type: 'nfs4' })), 'covered share'],
  ['a volume that mounts a share', vm, { driver: 'nfs', ...on(at('/')) }, 'share'],
  ['a volume of a plugin', vm, { driver: 'rclone', ...on(at('/')) }, 'driver'],
  ['virtiofs', vm, on(at('/v', { type: 'virtiofs' })), 'node-directory'],
  ['a disk on a controller that is passed through', vm, on(at('/d', { isOnVirtualDisk: false })), 'other-disk'],
  ['a disk that PVE does not know', vm, on(at('/d', { disks: ['scsi7'] })), 'unknown'],
  ['backup=0, with a snapshot', vm, on(at('/d', { disks: ['scsi1'] })), 'covered'],
  ['backup=0, with a backup', backedUp(vm), on(at('/d', { disks: ['scsi1'] })), 'not-backed-up'],
  ['one of two disks, with a snapshot', vm, on(unmatched), 'covered'],
  ['one of two disks, with a backup', backedUp(vm), on(unmatched), 'unknown'],
  ['a mount point, with a snapshot', ct, on(at('/data')), 'covered'],
  ['a mount point, with a backup', backedUp(ct), on(at('/data')), 'not-backed-up'],
  ['a mount point with backup=1', backedUp(ct), on(at('/saved')), 'covered'],
  ['a bind mount point', ct, on(at('/media')), 'node-directory'],
  ['an lxc.mount.entry', ct, on(at('/my books')), 'node-directory'],
  ['a share on top of a mount point', ct, on(at('/data', { type: 'nfs' })), 'share'],
  ['a mount that the settings lack', ct, on(at('/other')), 'unknown'],
])('data on %s', (_, guest, given, expected) => {
  const mount = { volume: null, path: '/srv', isReadOnly: false, driver: null, fileSystems: [], ...given }
  const containers = [container({ mounts: [mount] }), container({ mounts: [mount] })]
  const { covered, outside } = coverageOf(project({ containers }), inventory, guest)
  expect([...covered.map(() => 'covered'), ...outside.map(({ reason }) => reason)].join(' ')).toBe(expected)
})

test('Docker’s own directory and a remote database can be outside too', () => {
  const dataRoot = { path: '/media/docker', freeBytes: 1, ...on(at('/media')) }
  const containers = [container({ remoteDatabases: ['192.0.2.5:5432'] })]
  expect(coverageOf(project({ containers }), listing({ dataRoot }), ct).outside).toEqual([
    { name: '/media/docker', reason: 'node-directory', source: '/tank/media' },
    { name: '192.0.2.5:5432', reason: 'database', source: null },
  ])
  expect(coverageOf(project(), listing({ imageStore: dataRoot }), ct).outside).toMatchObject([{ name: dataRoot.path }])
  expect(coverageOf(project(), listing({ dataRoot: null }), ct).outside).toMatchObject([{ reason: 'unknown' }])
})

test('whatever else runs is rolled back too', () => {
  const othersIn = (changes: Parameters<typeof listing>[0]) =>
    coverageOf(project(), listing(changes), vm).others.map(({ kind, name }) => `${kind} ${name}`)
  const stopped = project({ name: 'old', containers: [container({ state: 'exited' })] })
  const containers = [{ ...container({ name: 'proxy' }), tool: null }]
  expect(othersIn({ projects: [project(), stopped] })).toEqual([])
  expect(othersIn({ projects: [project({ name: 'wiki' })], containers, otherServices: ['nginx'] })).toEqual([
    'application wiki',
    'container proxy',
    'service nginx',
  ])
  expect(othersIn({ otherProcesses: ['java'] })).toEqual(['process java'])
  expect(othersIn({ otherProcesses: null })).toEqual(['unknown '])
  expect(othersIn({ otherServices: null })).toEqual(['unknown '])
})
