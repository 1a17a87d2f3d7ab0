import { expect, test } from 'vitest'
import { guest } from '../testing/guest.ts'
import { writeConfigAct } from './config-change.ts'
import { formatOptionFor, defaultDiskOptions } from './slots.ts'

test('a disk only gets its own I/O thread if its controller supports that', () => {
  expect(defaultDiskOptions('scsi1', 'virtio-scsi-pci')).toBe(',discard=on,ssd=1')
  expect(defaultDiskOptions('scsi1')).toBe(',iothread=1,discard=on,ssd=1')
  expect(defaultDiskOptions('virtio0', 'lsi')).toBe(',iothread=1,discard=on')
})

test('a disk that is a file gets a format that supports snapshots', () => {
  expect(['dir', 'nfs', 'cifs'].map(formatOptionFor)).toEqual([',format=qcow2', ',format=qcow2', ',format=qcow2'])
  expect(['btrfs', 'lvmthin', 'zfspool', null].map(formatOptionFor)).toEqual(['', '', '', ''])
})

test('the command for SSH keys uses the API’s format: qm would look for a file of that name', () => {
  expect(writeConfigAct(guest, { sshkeys: 'ssh-ed25519%20AAAA', cores: '2' }, null).shell?.slice(0, 2)).toEqual([
    'pvesh',
    'create',
  ])
  expect(writeConfigAct(guest, { cores: '2' }, null).shell).toEqual(['qm', 'set', '101', '--cores', '2'])
})
