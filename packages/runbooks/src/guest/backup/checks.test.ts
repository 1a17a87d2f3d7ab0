import { diskDeletionRows, frozen, guestRows, isTemplate, noQuorum, vmidTaken } from '../../testing/rows.ts'
import { archive, backup, containerConfig, managed, otherIdentity, stopped, vmConfig } from '../../testing/samples.ts'
import { combine, type Situation } from '../../testing/situation.ts'
import { testChecks, testGuard, testUndoGuard, type Row } from '../../testing/tables.ts'

const backUp: Situation = { input: { vmid: 101, storage: 'nas', mode: 'stop' } }

testChecks('guest-backup', backUp, [
  ...guestRows,
  frozen,
  ['the storage does not exist', { nas: null }, 'backup.no-storage'],
  ['the storage takes no backups', { nas: { content: ['images'] } }, 'backup.no-content'],
  ['the storage is inactive', { nas: { active: false } }, 'backup.inactive'],
  ['HA keeps the guest running', { guest: managed('started') }, 'backup.no-stop-ha'],
])

testChecks('guest-backup', { ...backUp, guest: { kind: 'lxc' } }, [
  ['its storage no longer takes containers', { fast: { content: ['images'] } }, 'backup.refused'],
])

testChecks(
  'guest-backup',
  {
    ...backUp,
    guest: { kind: 'lxc' },
    fast: { kind: 'btrfs' },
    config: { rootfs: 'fast:101/subvol-101-disk-0.subvol,size=0T' },
  },
  [
    ['a subvolume needs a snapshot', { input: { mode: 'snapshot' } }, 'backup.btrfs-subvolume'],
    ['a stopped container needs none', { input: { mode: 'snapshot' }, guest: stopped }, null],
    [
      'the disk is an image',
      { input: { mode: 'snapshot' }, config: { rootfs: 'fast:101/vm-101-disk-0.raw,size=8G' } },
      null,
    ],
  ],
)

const archiveRows: Row[] = [
  ['the backup’s storage is inactive', { nas: { active: false } }, 'restore.not-in-reach'],
  ['only another backup exists', { files: [backup(18)] }, 'restore.gone'],
  ['the disks’ storage is inactive', { fast: { active: false } }, 'restore.storage-qemu'],
  ['the disks’ storage takes no VMs', { fast: { content: ['rootdir'] } }, 'restore.storage-qemu'],
]
const damaged: Situation = { files: [backup(19, { fault: 'damaged' })] }
const over: Situation = { input: { vmid: 101, archive, from: 'alder', over: true }, guest: stopped }

testChecks('guest-restore', over, [
  ...guestRows,
  ...archiveRows,
  ...diskDeletionRows('delete.disk-used'),
  isTemplate,
  ['the guest is protected', { config: { protection: '1' } }, 'delete.protected'],
  ['the backup is of a former guest with this VMID', { config: otherIdentity }, 'restore.other'],
  ['the backup is of another VMID', { files: [backup(19, { volid: archive, vmid: 102 })] }, 'restore.gone'],
  ['the backup is damaged', damaged, 'safety.damaged-replaces'],
  ['another backup is damaged', { files: [backup(19), backup(18, { fault: 'damaged' })] }, null],
  ['the damage is overridden', { ...damaged, overrides: [`verified:${archive}`] }, null],
  [
    'the override is for another backup',
    { ...damaged, overrides: [`verified:${backup(18).volid}`] },
    'safety.damaged-replaces',
  ],
])

const mount = { mp0: 'fast:vm-101-disk-1,mp=/data,size=8G' }
testChecks('guest-restore', combine(over, { guest: { kind: 'lxc' } }), [
  ['a mount point is newer than the backup', { config: mount }, 'restore.deletes'],
  [
    'the backup leaves out a mount point',
    { config: mount, 'storage.backupConfig': { ...containerConfig, ...mount } },
    'restore.deletes',
  ],
  ['an unused volume would be deleted', { config: { unused0: 'fast:vm-101-disk-1' } }, 'restore.deletes'],
  ['a bind mount is not in the backup', { config: { mp0: '/srv,mp=/data' } }, null],
  ['the backup names no storage', { 'storage.backupConfig': { hostname: 'web' } }, 'restore.storage-unknown'],
])

testGuard('guest-restore', 'restore', over, [
  ['the guest starts', { guest: { status: 'running' } }, 'restore.runs'],
  ['another guest replaces it', { config: otherIdentity }, 'restore.replaced'],
  ['the backup fails verification', damaged, 'safety.damaged-replaces'],
  ['a first attempt has removed the guest', { guest: null }, null],
])

const beside = combine(over, { input: { over: false } })

testChecks('guest-restore', beside, [['a damaged backup replaces nothing', damaged, null]])

testGuard('guest-restore', 'restore', beside, [vmidTaken('clone.taken')])

testUndoGuard(
  'guest-restore',
  'restore',
  { ...beside, atStep: { other: {}, config: { scsi0: 'fast:vm-102-disk-0' } } },
  diskDeletionRows('storage.in-use'),
)

testChecks('backup-restore', { input: { archive, from: 'alder', target: 'beech', vmid: 102, start: true } }, [
  noQuorum,
  ...archiveRows,
  vmidTaken('rule.vmid-taken'),
  ['a hidden guest has the VMID', { 'guest.ownerOf': { name: null } }, 'clone.taken'],
  ['the target is offline', { beech: { online: false } }, 'migrate.away'],
  ['a template would be started', { 'storage.backupConfig': { ...vmConfig, template: '1' } }, 'restore.template-start'],
])

const ofFormerGuest = (former: 'same-type' | 'other-type') => ({
  files: [backup(19, { former })],
  'storage.backupConfig': null,
})

testChecks('guest-restore', { input: { vmid: 101, archive, from: 'alder', over: false } }, [
  ['a former guest would replace it', { ...ofFormerGuest('same-type'), input: { over: true } }, 'former.not-own'],
  [
    'an older backup has the guest’s own configuration',
    { files: [backup(19, { former: 'same-type' })], input: { over: true } },
    null,
  ],
  ['a former guest is restored beside it', ofFormerGuest('same-type'), null],
  ['the backup is of the other type', ofFormerGuest('other-type'), 'former.not-own'],
])

testChecks('guest-restore', { input: { vmid: 101, archive, from: 'alder', over: true } }, [
  ['the backup is unfinished', { files: [backup(19, { fault: 'unfinished' })] }, 'safety.unfinished'],
  ['the backup needs another key', { files: [backup(19, { fault: 'other-key' })] }, 'safety.other-key'],
  ['only a copy is made of it', { input: { over: false }, files: [backup(19, { fault: 'other-key' })] }, null],
])
