import { averageRrdPoints } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { nodeAt, toUsage, unmeasuredOf } from './guest-usage.ts'

test('a guest counts for the node that it was on at the time', () => {
  const moves = [
    { at: 100, beforeNode: 'a', node: 'b' },
    { at: 200, beforeNode: 'b', node: 'c' },
  ]
  expect([50, 150, 250].map((time) => nodeAt(time, 'c', moves))).toEqual(['a', 'b', 'c'])
})

test('usage is in cores and host memory; a stopped guest uses nothing, and a gap stays a gap', () => {
  const points = [
    { time: 360, cpu: 0.5, maxcpu: 4, mem: 10, memhost: 30, diskread: 6, diskwrite: 2 },
    { time: 420, maxcpu: 4 },
    { time: 600 },
    { time: 900, cpu: 1, maxcpu: 1, mem: 10, memhost: 0 },
  ]
  expect(averageRrdPoints(points.flatMap(toUsage), 300)).toEqual([
    { time: 300, cpu: 1, memory: 15, disk: 4 },
    { time: 900, cpu: 1, memory: 10 },
  ])
})

const storages = [
  { storage: 'thin', type: 'lvmthin' },
  { storage: 'fast', type: 'zfspool', pool: 'tank/guests' },
  { storage: 'nas', type: 'nfs', path: '/mnt/pve/nas' },
]

test.each([
  ['lxc', { rootfs: 'fast:subvol-100-disk-0' }, ['disk']],
  ['lxc', { mp0: '/mnt/pve/nas/tv,mp=/tv' }, ['disk']],
  ['lxc', { mp0: '/tank/tv,mp=/tv' }, ['disk']],
  ['lxc', { rootfs: 'thin:vm-100-disk-0', mp0: '/tanker,mp=/a', unused0: 'fast:subvol-100-disk-1' }, []],
  ['qemu', { scsi0: 'fast:vm-100-disk-0' }, []],
  ['qemu', { virtiofs0: 'media' }, ['memory']],
] as const)('of a guest of type %s with %j, PVE does not measure %j', (kind, config, metrics) => {
  expect(unmeasuredOf(kind, config, storages, [{ time: 0, memhost: 1 }])).toEqual(metrics)
})

test('the memory that a VM reports itself is not affected by virtiofs', () => {
  expect(unmeasuredOf('qemu', { virtiofs0: 'media' }, [], [{ time: 0, mem: 1 }])).toEqual([])
})
