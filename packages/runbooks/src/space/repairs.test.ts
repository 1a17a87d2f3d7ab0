import { expect, test } from 'vitest'
import type { FileSystemNow } from '../pve-reader.ts'
import { noQuorum } from '../testing/rows.ts'
import { disk, gib, stopped } from '../testing/samples.ts'
import type { Situation } from '../testing/situation.ts'
import { testCalls, testSteps, testVerify } from '../testing/step-tables.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'
import { growInside } from '../guest/config/grow-inside.ts'
import { thinPool } from './testing/situations.ts'

const container: Situation = { input: { vmid: 101 }, guest: { kind: 'lxc' } }

testChecks('container-fsck', container, [
  noQuorum,
  ['it is a VM', { guest: { kind: 'qemu' } }, 'fsck.no-disks'],
  ['its disk is a subvolume', { config: { rootfs: 'fast:subvol-101-disk-0' } }, 'fsck.no-disks'],
])
testSteps('container-fsck', container, [
  [
    'it has mount points',
    { config: { mp0: 'fast:vm-101-disk-1,mp=/a', mp1: '/srv,mp=/b' } },
    'shutdown check-mp0 check-rootfs start',
  ],
  ['it is stopped', { guest: stopped }, 'check-rootfs'],
  ['it is to be started', { guest: stopped, input: { start: true } }, 'check-rootfs start'],
])
testGuard('container-fsck', 'check-rootfs', { ...container, guest: { kind: 'lxc', ...stopped } }, [
  ['it moves', { guest: { node: 'beech' } }, 'power.moved'],
  ['it is removed', { guest: null }, 'power.gone'],
])

const broken: Situation = {
  ...thinPool(0, 0, { isActive: false }),
  input: { node: 'alder', pool: 'ssd/guests' },
  guest: stopped,
}
const inUse: Row = ['a guest runs on the pool', { guest: { status: 'running' } }, 'pool-repair.in-use']

testChecks('thin-pool-repair', broken, [
  inUse,
  ['the pool does not exist', { input: { pool: 'pve/data' } }, 'pool-repair.missing'],
  ['only its data is full', thinPool(100, 10), 'pool-repair.works'],
  ['its metadata is full', thinPool(50, 100), null],
])
testGuard('thin-pool-repair', 'repair', broken, [inUse])

const root: FileSystemNow = {
  mount: '/',
  type: 'ext4',
  bytes: 7.5 * gib,
  used: 7.4 * gib,
  disk: 'scsi0',
  device: '/dev/sda1',
}
const inside = (changes: Partial<FileSystemNow>): Situation => ({ 'guest.fileSystems': [{ ...root, ...changes }] })
const vm: Situation = { input: { vmid: 101 }, ...inside({}), 'guest.agentRuns': true }

testChecks('guest-grow-filesystem', vm, [
  noQuorum,
  ['the agent is silent', { 'guest.fileSystems': null }, 'grow-fs.silent'],
  ['the mount point is unknown', { input: { mount: '/srv' } }, 'grow-fs.missing'],
  ['it is the boot partition', inside({ mount: '/boot' }), 'grow-fs.boot'],
  ['the only disk is unnamed', inside({ disk: null }), null],
  [
    'it may be on either disk',
    { ...inside({ disk: null }), config: { virtio0: 'fast:vm-101-disk-1,size=8G' } },
    'grow-fs.no-disk',
  ],
  [
    'the disk has no limit',
    { ...container, config: { rootfs: 'local:101/subvol-101-disk-0.subvol,size=0' } },
    'grow-fs.no-limit',
  ],
])
testSteps('guest-grow-filesystem', vm, [
  ['the agent runs commands', {}, 'grow by-agent by-hand room'],
  ['it runs none', { 'guest.agentRuns': false }, 'grow by-hand room'],
  ['the guest uses LVM', inside({ isMapped: true }), 'grow by-hand room'],
  ['the disk was enlarged before', { config: { scsi0: `${disk},size=12G` } }, 'by-agent by-hand room'],
])
testCalls('guest-grow-filesystem', container, [
  [
    'its root is full',
    { 'GET /nodes/{node}/lxc/{vmid}/status/current': { status: 'running', maxdisk: 7.8 * gib, disk: 7.3 * gib } },
    ['PUT /nodes/alder/lxc/101/resize disk=rootfs size=12G digest'],
  ],
  [
    'a mount point is named',
    { input: { mount: '/a' }, config: { mp2: 'fast:vm-101-disk-1,mp=/a,size=20G' } },
    ['PUT /nodes/alder/lxc/101/resize disk=mp2 size=29G digest'],
  ],
])
testVerify('guest-grow-filesystem', 'room', vm, [
  ['only the disk has grown', {}, 'fails'],
  ['the new space is full too', inside({ bytes: 11 * gib, used: 10.9 * gib }), 'fails'],
  ['the file system has grown', inside({ bytes: 11 * gib }), 'succeeds'],
])

test.each<[Partial<FileSystemNow>, string[] | undefined]>([
  [
    { device: '/dev/nvme0n1p2', type: 'xfs', mount: '/a b' },
    ['TMPDIR=/run growpart /dev/nvme0n1 2', "xfs_growfs '/a b'"],
  ],
  [{ device: '/dev/sdb' }, ['resize2fs /dev/sdb']],
  [{ device: '/dev/sda1;reboot' }, undefined],
  [{ mount: '/a\nreboot', type: 'xfs' }, undefined],
])('the commands that enlarge %j', (changes, lines) => {
  expect(growInside({ ...root, ...changes })?.lines).toEqual(lines)
})
