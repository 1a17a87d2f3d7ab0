import { diskDeletionRows, locked, lockFileHeld, noGuest } from '../testing/rows.ts'
import { file, otherIdentity, stopped, task, verdict } from '../testing/samples.ts'
import { combine, type Situation } from '../testing/situation.ts'
import { testChecks, testGuard, type Row } from '../testing/tables.ts'

const removal: Situation = { input: { vmid: 101 }, guest: stopped }

testChecks('guest-delete', removal, [
  noGuest,
  locked,
  lockFileHeld,
  ...diskDeletionRows('delete.disk-used'),
  ['quorum is lost', { quorate: false }, 'delete.no-quorum'],
  ['only the guest itself uses its disk', { 'storage.usersOf': [101] }, null],
  ['the guest runs', { guest: { status: 'running' } }, 'delete.runs'],
  ['its state is unknown', { guest: { status: 'unknown' } }, 'delete.runs'],
  ['it is protected', { config: { protection: '1' } }, 'delete.protected'],
  ['a task works on it', { tasks: [task('qmclone')] }, 'delete.task'],
  ['a task works on another guest', { tasks: [task('qmclone', { id: '102' })] }, null],
  ['Steward runs in it', { self: { vmid: 101, node: 'alder' } }, 'check.self-refused'],
])

testChecks('guest-delete', combine(removal, { guest: { template: true } }), [
  ['a linked clone needs the template', { files: [file('fast:base-101-disk-0/vm-102-disk-0')] }, 'delete.needed'],
  ['a linked clone needs another template', { files: [file('fast:base-1010-disk-0/vm-102-disk-0')] }, null],
])

const halfMade = combine(removal, {
  input: { halfMade: true },
  guest: { lock: 'clone' },
  'guest.stuck': verdict('half-made'),
})

testChecks('guest-delete', halfMade, [
  lockFileHeld,
  ['the clone has finished after all', { guest: { lock: null } }, 'delete.whole'],
  ['the lock is not from its creation', { guest: { lock: 'backup' } }, 'check.lock'],
  ['a task holds the lock', { 'guest.stuck': verdict('held-by-task') }, 'check.lock-held'],
  ['another node is cloning', { 'node.activeTasks': [task('qmclone', { id: '900' })] }, 'check.lock'],
  ['a node cannot be asked', { beech: { online: false } }, 'check.lock'],
])

testGuard('guest-delete', 'clear', halfMade, [
  ['a task holds the lock', { 'guest.stuck': verdict('held-by-task') }, 'lock.held'],
])

const whileRunning = combine(removal, { input: { stop: true }, guest: { status: 'running' } })

testChecks('guest-delete', whileRunning, [['it is protected', { config: { protection: '1' } }, 'delete.protected']])

testGuard('guest-delete', 'stop', whileRunning, [
  ['it has another name', { guest: { name: 'mail' } }, 'delete.changed'],
  ['it has another disk', { config: { scsi1: 'fast:vm-101-disk-1' } }, 'delete.changed'],
])

testGuard('guest-delete', 'destroy', removal, [
  ['the guest starts', { guest: { status: 'running' } }, 'delete.changed'],
  ['it moves', { guest: { node: 'beech' } }, 'delete.changed'],
  ['it has another name', { guest: { name: 'mail' } }, 'delete.changed'],
  ['a guest of the same name replaces it', { config: otherIdentity }, 'delete.changed'],
  ['it has another UUID', { config: { smbios1: 'uuid=2' } }, 'delete.changed'],
  ...['scsi1', 'scsi10', 'virtio0', 'sata0', 'ide0', 'mp0', 'rootfs', 'unused0', 'efidisk0', 'tpmstate0'].map(
    (key): Row => [`it gets ${key}`, { config: { [key]: 'fast:vm-101-disk-1' } }, 'delete.changed'],
  ),
  ['it loses a disk', { config: { scsi0: null } }, 'delete.changed'],
  ['only its memory changes', { config: { memory: '2048' } }, null],
  ['quorum is lost', { quorate: false }, 'delete.no-quorum'],
  ['quorum is unknown', { quorate: null }, 'delete.no-quorum'],
  ['quorum was lost after the last poll', { 'cluster.quorate': (_, options) => !options?.fresh }, 'delete.no-quorum'],
])
