import { expect, test } from 'vitest'
import { supportsLinkedClones, allStoragesUsed } from './linked.ts'

test('a container template on a file-based storage can only be cloned in full', () => {
  expect(
    ['dir', 'nfs', 'zfspool', 'zfs', 'lvmthin', 'lvm', null].map((kind) => supportsLinkedClones('qemu', kind)),
  ).toEqual([true, true, true, true, true, false, false])
  expect(['dir', 'nfs', 'zfspool', 'zfs', 'lvmthin'].map((kind) => supportsLinkedClones('lxc', kind))).toEqual([
    false,
    false,
    true,
    false,
    true,
  ])
})

test('a CD and a cloud-init drive also tie a guest to its node', () => {
  const config = {
    scsi0: 'ceph:vm-1-disk-0,size=1G',
    ide2: 'local-lvm:vm-1-cloudinit,media=cdrom',
    ide0: 'none,media=cdrom',
  }
  expect(allStoragesUsed(config)).toEqual(['ceph', 'local-lvm'])
})
