import { expect, test } from 'vitest'
import { ownerOfVolume } from './volume.ts'

test.each([
  ['local-lvm:vm-101-disk-0', 101],
  ['tank:subvol-102-disk-1', 102],
  ['nas:170/data.qcow2', 170],
  ['nas:170/vm-171-disk-0.qcow2', 170],
  ['nas:900/base-900-disk-0.qcow2/140/vm-140-disk-0.qcow2', 140],
  ['tank:base-900-disk-0/vm-140-disk-0', 140],
  ['local:iso/debian-13.iso', null],
  ['/dev/disk/by-id/ata-1/2', null],
])('%s belongs to %s', (volid, vmid) => expect(ownerOfVolume(volid)).toBe(vmid))
