import { diskLayoutOf, isOnRemoteDisks } from '@steward/verdicts/disks'
import { member, reportOf, usualNode, vdev, zfsPool } from '@steward/verdicts/disks/testing'
import { expect, test } from 'vitest'
import { hadLogOnBootDisk } from './mounts.ts'

test.each([
  ['on the boot disk', member('A'), true],
  ['on another disk', member('C'), false],
  ['mirrored on another disk', vdev('mirror-1', member('A'), member('C')), false],
])('whether a log %s is lost', (_, log, isLost) => {
  const pools = [zfsPool('tank', [], { children: [vdev('tank', member('B')), vdev('logs', log)] })]
  expect(hadLogOnBootDisk(diskLayoutOf({ ...usualNode, pools }), 'tank')).toBe(isLost)
})

test.each([
  ['a local disk', member('B'), {}, false],
  ['an iSCSI disk', member('B', { name: '/dev/disk/by-path/ip-192.0.2.9:3260-iscsi-iqn.a-lun-0-part1' }), {}, true],
  ['a disk that comes over Fibre Channel', member('B'), { 'by-path/pci-0000:03:00.0-fc-0x5001-lun-1': 'sdb' }, true],
])('whether others can reach a pool on %s', (_, disk, links, isShared) => {
  const report = reportOf(usualNode.disks, { links })
  const layout = diskLayoutOf({ ...usualNode, report, pools: [zfsPool('tank', [disk])] })
  expect(layout.pools.map((pool) => isOnRemoteDisks(pool, layout.links))).toEqual([isShared])
})
