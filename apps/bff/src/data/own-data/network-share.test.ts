import { expect, test } from 'vitest'
import { findShare } from './network-share.ts'

const mounts = [
  '/dev/sda1 / ext4 rw 0 0',
  'systemd-1 /mnt/nas autofs rw 0 0',
  'nas:/export /mnt/nas nfs4 rw,clientaddr=192.0.2.1,addr=192.0.2.40 0 0',
  '/dev/sdb1 /mnt/nas/usb ext4 rw 0 0',
  String.raw`//box/my\040files /mnt/my\040files cifs rw 0 0`,
].join('\n')

test.each([
  ['/mnt/nas/steward', { location: 'nas:/export/steward', hosts: ['nas', '192.0.2.40'] }],
  ['/mnt/my files', { location: '//box/my files', hosts: ['box'] }],
  ['/mnt/nas/usb/steward', null],
  ['/mnt/nas2', null],
])('finds the share of %s', (directory, share) => {
  expect(findShare(mounts, directory)).toEqual(share)
})
