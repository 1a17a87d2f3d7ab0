import { assert, expect, test } from 'vitest'
import { firewallOf } from '../../firewall/testing/situation.ts'
import { backup, disk, otherIdentity, password } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import {
  failingStorages,
  formerly,
  installed,
  localStorages,
  member,
  mounted,
  singleNode,
  summaryIn,
  survivor,
  unplugged,
  withAllStorages,
  withVolumes,
} from '../testing/situations.ts'

const onData = formerly({ config: { scsi0: survivor } })
const mixed = formerly({ config: { scsi1: survivor } })
const container = (config: Record<string, string>) =>
  formerly({ guest: { kind: 'lxc' }, config: { rootfs: survivor, ...config } })
const onServer = formerly({
  answers: {
    'GET /storage': [...localStorages, { storage: 'nas', type: 'pbs', content: 'backup', 'encryption-key': 'ab:cd' }],
  },
})
const restored = combine(withAllStorages, installed(mounted, { 101: {} }), withVolumes(disk, survivor))
const withFirewall = formerly({
  files: { '/etc/pve/firewall/101.fw': '' },
  answers: { ...firewallOf('datacenter'), ...firewallOf('guest') },
})

async function survivalIn(...situations: Situation[]) {
  const [guest] = (await summaryIn(...situations)).guests
  assert(guest)
  const keys = [...guest.notes, ...guest.obstacles].map(({ key }) => key.replace('rebuild.', ''))
  return [guest.way, ...(guest.starts ? ['starts'] : []), ...keys].join(' ')
}

test.each<[string, Situation[], string]>([
  ['was on the boot disk', [], 'backup starts'],
  ['was off', [formerly({ guest: { wasRunning: false } })], 'backup'],
  ['has no backup', [formerly({ guest: { backups: [] } })], 'lost'],
  [
    'had its backups on the boot disk',
    [formerly({ guest: { backups: [backup(18, { volid: 'local:backup/a' })] } })],
    'lost',
  ],
  [
    'is only known by a task to have a backup',
    [formerly({ guest: { backups: [backup(18, { volid: 'nas:' })] } })],
    'backup starts',
  ],
  ['is left out', [{ input: { skip: [101] } }], 'skipped'],
  ['was on a second disk', [onData], 'disks starts'],
  ['was on a disk that is unplugged', [onData, installed(unplugged)], 'waiting waits-volumes'],
  [
    'was on a disk that the user calls lost',
    [onData, installed(unplugged), { input: { lost: ['data'] } }],
    'backup starts note-moved',
  ],
  ['is missing on its open storage', [onData, withAllStorages, installed(mounted)], 'waiting waits-volumes'],
  [
    'is found on a storage that the user calls lost',
    [onData, restored, installed(mounted), { input: { lost: ['data'] } }],
    'disks starts',
  ],
  ['has one of two disks left', [mixed], 'backup starts note-mixed note-copies'],
  [
    'is not listed on a storage that is only for containers',
    [
      container({}),
      installed(mounted),
      { 'GET /storage': localStorages.map((storage) => ({ ...storage, content: 'rootdir' })) },
    ],
    'disks starts',
  ],
  [
    'has lost a disk that backups exclude',
    [formerly({ config: { scsi1: 'fast:vm-101-disk-1,backup=0' } })],
    'backup hold-disks',
  ],
  [
    'has lost only such a disk',
    [formerly({ config: { scsi0: survivor, scsi1: `${disk},backup=0` } })],
    'disks hold-disks',
  ],
  [
    'has its backups on a server whose key is not given',
    [onServer, { input: { passwords: { nas: password } } }],
    'waiting waits-backup',
  ],
  [
    'has them on a server with all credentials',
    [onServer, { input: { passwords: { nas: password }, keys: { nas: '{"data": "key"}' } } }],
    'backup starts',
  ],
  [
    'has lost its VMID and its disk’s name to another guest',
    [installed({}, { 101: otherIdentity }), withVolumes(disk)],
    'backup starts note-vmid',
  ],
  ['is back already', [restored], 'present starts'],
  ['is back under another VMID', [restored, installed(mounted, { 107: {} })], 'present starts'],
  ['is back on a storage that fails', [restored, failingStorages], 'waiting waits-volumes'],
  ['is back without its surviving disk', [mixed, restored], 'present hold-detached'],
  ['is half restored', [restored, installed(mounted, { 101: { lock: 'create' } })], 'waiting waits-lock'],
  [
    'had an ISO image on the boot disk',
    [formerly({ config: { ide2: 'local:iso/a.iso,media=cdrom' } })],
    'backup starts note-image',
  ],
  ['had its hook script there', [formerly({ config: { hookscript: 'local:snippets/a.sh' } })], 'backup hold-snippet'],
  [
    'had its cloud-init drive on a storage that is gone',
    [formerly({ config: { scsi0: survivor, ide2: 'gone:vm-101-cloudinit,media=cdrom' } })],
    'disks hold-cloudinit',
  ],
  ['names a disk by its letter', [formerly({ config: { scsi1: '/dev/sdb' } })], 'backup hold-device'],
  ['held the former Steward', [formerly({ ownVmid: 101 })], 'backup hold-steward'],
  ['binds a directory of the second disk', [container({ mp0: '/mnt/data/films,mp=/films' })], 'disks starts'],
  ['binds one of the boot disk', [container({ mp0: '/srv/films,mp=/films' })], 'disks hold-directory-lost'],
  ['gets its firewall back', [withFirewall], 'backup starts'],
  ['would lack its firewall', [withFirewall, { input: { firewall: false } }], 'backup hold-firewall'],
])('a guest that %s', async (_, changes, expected) => {
  expect(await survivalIn(singleNode, ...changes)).toBe(expected)
})

const listed = (...rows: object[]): Situation => ({
  'GET /cluster/resources': rows.map((row) => ({
    vmid: 101,
    type: 'qemu',
    node: 'alder',
    name: 'web',
    status: 'unknown',
    ...row,
  })),
})
const withCopy = listed({}, { vmid: 102, node: 'beech', status: 'running' })

test.each<[string, Situation[], string]>([
  ['was on the boot disk', [], 'backup starts'],
  ['was on a second disk', [onData], 'disks starts'],
  [
    'was recovered by HA',
    [listed({ node: 'beech', status: 'running' }), { guest: { node: 'beech' } }],
    'elsewhere note-elsewhere',
  ],
  [
    'got its first backup after the settings were saved',
    [formerly({ guest: { backups: [] } }), { 'backup.files': [backup(18)] }],
    'backup starts',
  ],
  ['was restored on another node', [withCopy], 'elsewhere note-elsewhere'],
  ['was restored there, and has its disk too', [onData, withCopy], 'disks hold-copy'],
  ['may have been restored there with new addresses', [withCopy, { config: otherIdentity }], 'backup hold-copy'],
])('a member’s guest that %s', async (_, changes, expected) => {
  expect(await survivalIn(member, ...changes)).toBe(expected)
})
