import { expect, test } from 'vitest'
import { withoutRedundancy } from './carrier.ts'
import { findDevice, isSameDevice, physicalDisksOf } from './devices.ts'
import { diskRows } from './testing/node.ts'

const disks = physicalDisksOf([
  ...diskRows('a', ['ext4'], { by_id_link: '/dev/disk/by-id/scsi-3600' }),
  ...diskRows('b', [], { serial: 'unknown' }),
  ...diskRows('c', [], { serial: 'X_A' }),
])
const links = {
  '/dev/disk/by-uuid/1': { disk: 'A', partition: 1 },
  '/dev/disk/by-uuid/2': { disk: 'GONE', partition: 1 },
}

test.each([
  ['by-id/scsi-3600', 'A'],
  ['by-id/virtio-A', 'A'],
  ['by-id/usb-Stick_A-0:0', 'A'],
  ['by-id/ata-MODEL_BA', undefined],
  ['by-id/ata-OTHER_X_A', undefined],
  ['by-id/ata-OTHER_unknown', undefined],
  ['by-uuid/1', 'A'],
  ['by-uuid/2', undefined],
])('%s is on the disk %s', (link, disk) => {
  expect(findDevice(disks, `/dev/disk/${link}`, links)?.disk).toBe(disk)
})

test('partitions of one disk are different devices', () => {
  expect([1, 2].map((partition) => isSameDevice({ disk: 'A', partition }, { disk: 'A', partition: 1 }))).toEqual([
    true,
    false,
  ])
})

test('a volume without any known device is not taken for safe', () => {
  expect(withoutRedundancy([]).isUnknown).toBe(true)
})
