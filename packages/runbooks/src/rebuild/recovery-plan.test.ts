import { savedReplyKey } from '@steward/pve-format'
import { expect, test } from 'vitest'
import { describeRecovery } from './recovery-plan.ts'
import { formerly, localStorages, node, survivor, uplink } from './testing/situations.ts'

const disks = [
  { devpath: '/dev/sda', serial: 'BOOT' },
  { devpath: '/dev/sda3', parent: '/dev/sda' },
  { devpath: '/dev/sdb', serial: 'DATA' },
  { devpath: '/dev/sdb1', parent: '/dev/sdb' },
]
const group = { name: 'pve', size: 9, free: 1, children: [{ name: '/dev/sda3', size: 9, free: 1 }] }
const replies = {
  [savedReplyKey('/nodes/{node}/disks/list', { node })]: disks,
  [savedReplyKey('/nodes/{node}/disks/lvm', { node })]: { children: [group] },
}
const planOf = (changes = {}) => describeRecovery(Object(formerly({ replies, ...changes })['node.savedSettings']))

test('names the installer’s answers, the disks to unplug, and the backups', async () => {
  const network = [
    { iface: 'eno1', type: 'eth' },
    { ...uplink, bridge_ports: 'eno1.20', gateway: '192.0.2.254' },
  ]
  expect(
    await planOf({
      files: { '/etc/hosts': '192.0.2.1 alder.lan alder' },
      answers: { 'GET /nodes/{node}/network': network },
    }),
  ).toMatchObject({
    installer: {
      hostName: 'alder.lan',
      address: '192.0.2.1/24',
      gateway: '192.0.2.254',
      card: 'eno1 02:00:00:00:00:01',
      fileSystem: 'ext4',
      dns: null,
    },
    uplink: ['eno1.20'],
    bootDisks: [{ serial: 'BOOT', storages: ['local', 'fast'] }],
    otherDisks: [{ serial: 'DATA', storages: ['data'] }],
    backupStorages: [{ id: 'nas', location: 'nfs 192.0.2.40 /pve', survival: 'safe' }],
    freeVmid: 999,
  })
})

test.each([
  ['on the boot disk', {}, 'backup'],
  ['without a backup', { guest: { backups: [] } }, 'lost'],
  ['on the second disk', { config: { scsi0: survivor } }, 'safe'],
  ['on disks that were not read', { replies: {} }, 'unknown'],
])('forecasts a guest %s', async (_, changes, state) => {
  expect((await planOf(changes)).guests).toMatchObject([{ state }])
})

test.each([
  [{}, { hasBackup: true, place: 'nas' }],
  [{ backups: [] }, { hasBackup: false, place: null }],
])('says what is known of the backups if the disks cannot be traced', async (guest, known) => {
  expect((await planOf({ replies: {}, guest })).guests).toMatchObject([{ state: 'unknown', ...known }])
})

test('lists the secrets that only the owner has', async () => {
  const server = { storage: 'vault', type: 'pbs', server: 'pbs.lan', username: 'pve@pbs', 'encryption-key': 'ab:cd' }
  const files = { '/etc/fstab': '//nas/films /mnt/films cifs credentials=/root/smb 0 0\n' }
  expect((await planOf({ files, answers: { 'GET /storage': [...localStorages, server] } })).secrets).toEqual([
    { kind: 'password', name: 'vault', detail: 'pve@pbs, pbs.lan' },
    { kind: 'key', name: 'vault', detail: 'ab:cd' },
    { kind: 'mount', name: '/mnt/films', detail: '//nas/films' },
  ])
})
