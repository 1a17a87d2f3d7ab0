import { diskLayoutOf } from '@steward/verdicts/disks'
import { member, usualNode, vdev, zfsPool } from '@steward/verdicts/disks/testing'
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
