import { expect, test } from 'vitest'
import { guest } from '../testing/guest.ts'
import { writeLines } from './config-change.ts'
import { formatOn, usualOptions } from './slots.ts'

test('a disk only gets its own I/O thread if its controller supports that', () => {
  expect(usualOptions('scsi1', 'virtio-scsi-pci')).toBe(',discard=on,ssd=1')
  expect(usualOptions('scsi1')).toBe(',iothread=1,discard=on,ssd=1')
  expect(usualOptions('virtio0', 'lsi')).toBe(',iothread=1,discard=on')
})

test('a disk that is a file gets a format that supports snapshots', () => {
  expect(['dir', 'nfs', 'cifs'].map(formatOn)).toEqual([',format=qcow2', ',format=qcow2', ',format=qcow2'])
  expect(['btrfs', 'lvmthin', 'zfspool', null].map(formatOn)).toEqual(['', '', '', ''])
})

test('the command for SSH keys uses the API’s format: qm would look for a file of that name', () => {
  expect(writeLines(guest, { sshkeys: 'ssh-ed25519%20AAAA', cores: '2' }, null).shell?.slice(0, 2)).toEqual([
    'pvesh',
    'create',
  ])
  expect(writeLines(guest, { cores: '2' }, null).shell).toEqual(['qm', 'set', '101', '--cores', '2'])
})
