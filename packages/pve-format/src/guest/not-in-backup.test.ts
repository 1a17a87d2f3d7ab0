import { expect, test } from 'vitest'
import { notInBackup } from './not-in-backup.ts'

test.each([
  ['scsi0', 'nas:101/a.qcow2,size=8G', null],
  ['scsi1', 'nas:101/b.qcow2,backup=0', 'excluded'],
  ['scsi2', '/dev/disk/by-id/ata-1', null],
  ['scsi3', '/dev/disk/by-id/ata-1,backup=0', 'physical-disk'],
  ['ide2', 'local:iso/a.iso,media=cdrom', null],
  ['hostpci0', '0000:01:00', 'pci-device'],
  ['hostpci1', '0000:02:00,x-vga=1', null],
  ['virtiofs0', 'media', 'bind-mount'],
  ['rootfs', 'local:101/a.raw', null],
  ['mp0', 'local:101/b.raw,mp=/b', 'excluded'],
  ['mp1', 'local:101/b.raw,mp=/b,backup=1', null],
  ['mp2', '/srv/media,mp=/media,backup=1', 'bind-mount'],
  ['dev0', '/dev/ttyUSB0', null],
  ['dev1', '/dev/sdb', 'physical-disk'],
  ['lxc.mount.entry', '/dev/dri dev/dri none bind,optional\n/srv/a srv/a none bind,create=dir', 'bind-mount'],
])('%s: %s is left out as %s', (key, line, reason) => {
  expect(notInBackup({ [key]: line }).map((disk) => disk.reason)).toEqual(reason ? [reason] : [])
})
