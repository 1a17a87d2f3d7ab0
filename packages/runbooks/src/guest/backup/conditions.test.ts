import { expect, test } from 'vitest'
import {
  archive,
  backup,
  containerConfig,
  managed,
  otherIdentity,
  stopped,
  task,
  vmConfig,
} from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { testSteps, testVerify, testWarning } from '../../testing/step-tables.ts'
import { planIn, plannedCalls, plannedStep, testChecks, testGuard } from '../../testing/tables.ts'
import { newestBackup } from './backup.ts'
import { findStrayDisks } from './stray-disks.ts'

const container: Situation = { guest: { kind: 'lxc' } }
const backUp: Situation = { input: { vmid: 101, storage: 'nas', mode: 'snapshot' } }
const onNfs = { ...container, config: { rootfs: 'nas:101/vm-101-disk-0.raw,size=8G' } }
const inStopMode = { input: { mode: 'stop' } }

testChecks('guest-backup', backUp, [
  ['the storage is listed as active, but fails', { 'safety.storageError': 'not online' }, 'backup.inactive'],
  ['HA keeps it running', { guest: managed('started') }, null],
  ['HA keeps it off', { ...inStopMode, guest: { ...stopped, ...managed('stopped') } }, null],
])
testWarning('backup.suspends')('guest-backup', combine(backUp, onNfs), [
  ['its storage has no snapshots', {}, true],
  ['it is off', { guest: stopped }, false],
  ['it is stopped for the backup', inStopMode, false],
  ['only an excluded disk has none', { config: { ...containerConfig, mp0: 'nas:101/vm-101-disk-1.raw,mp=/a' } }, false],
])
testWarning('backup.waits')('guest-backup', backUp, [
  ['another backup runs', { 'node.activeTasks': [task('vzdump', { id: '102' })] }, true],
  ['another task runs', { 'node.activeTasks': [task('qmstart', { id: '102' })] }, false],
])
test.each<[string, Situation, string]>([
  ['a snapshot', {}, 'none'],
  ['a stop', inStopMode, 'restart'],
  ['a stopped guest', { ...inStopMode, guest: stopped }, 'none'],
  ['a container without snapshots', onNfs, 'maybe'],
])('the downtime of a backup with %s', async (_, change, downtime) => {
  expect((await planIn('guest-backup', combine(backUp, change))).plan.impact.downtime).toBe(downtime)
})

const keepsTwo = (older: Parameters<typeof backup>[1]) =>
  combine(backUp, {
    input: { prune: true },
    'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=2' },
    files: [backup(19), backup(18, older)],
  })
test.each([
  ['its own', {}, true],
  ['protected', { protected: true }, false],
  ['of another guest', { vmid: 102 }, false],
  ['of a container', { volid: 'nas:backup/vzdump-lxc-101-2026_12_18-00_00_00.tar.zst' }, false],
])('a third backup with room for two, if the oldest is %s', async (_, older, deletes) => {
  expect((await planIn('guest-backup', keepsTwo(older))).plan.impact.data).toBe(deletes ? 'old-backups' : 'none')
  expect((await plannedCalls('guest-backup', keepsTwo(older)))[0]?.includes('remove=0')).toBe(!deletes)
})
test.each([
  [{}, false],
  [{ former: 'same-type' }, true],
] as const)('a backup that prunes one with %j names a former guest: %s', async (older, isNamed) => {
  const { checks } = (await planIn('guest-backup', keepsTwo(older))).plan
  expect(checks.some(({ says }) => says.key.startsWith('former.'))).toBe(isNamed)
})
test('the newest backup is the guest’s own', async () => {
  const pve = readerFor({ files: [backup(16), backup(19, { vmid: 102 }), backup(18), backup(17)] })
  expect(await newestBackup(pve, { vmid: 101, node: 'alder', storage: 'nas' })).toBe(backup(18).volid)
})

const over: Situation = { input: { vmid: 101, archive, from: 'alder', over: true }, guest: stopped }
const holding = (more: Record<string, string>, base: Record<string, string> = vmConfig): Situation => ({
  'storage.backupConfig': { ...base, ...more },
})
const ofFormerGuest = (former: 'same-type' | 'other-type') => ({ files: [backup(19, { former })] })
const onGoneStorage = holding({ scsi0: 'gone:vm-101-disk-0,size=8G' })
const storagesOfBeech = await readerFor({}).storage.on('beech')

testChecks('guest-restore', over, [
  [
    'only another node reaches the backup',
    { input: { from: 'beech' }, 'storage.on': (node) => (node === 'beech' ? storagesOfBeech : []) },
    'restore.not-in-reach',
  ],
  [
    'a former guest had its identity, but another name',
    { ...ofFormerGuest('same-type'), ...holding({ name: 'old' }) },
    'former.not-own',
  ],
  ['a former guest was of the other type', ofFormerGuest('other-type'), 'former.not-own'],
  [
    'only a CD and an unused disk were on a removed storage',
    {
      ...holding({ ide2: 'gone:iso/a.iso,media=cdrom', unused0: 'gone:vm-101-disk-1' }),
      config: { scsi1: 'nas:101/vm-101-disk-1.raw' },
    },
    null,
  ],
  [
    'its storage is gone, and the guest is now on two',
    { ...onGoneStorage, config: { scsi1: 'nas:101/vm-101-disk-1.raw' } },
    'restore.storage-qemu',
  ],
  ['only the guest itself uses its disk', { 'storage.usersOf': [101] }, null],
])
testGuard('guest-restore', 'restore', over, [
  ['a first attempt has left it half restored', { guest: { lock: 'create' }, config: otherIdentity }, null],
])
testWarning('restore.moved')('guest-restore', over, [
  ['its storage is still there', {}, false],
  ['its storage is gone', onGoneStorage, true],
])
testWarning('restore.detaches')('guest-restore', over, [
  ['a disk is newer than the backup', { config: { scsi1: 'fast:vm-101-disk-1' } }, true],
  ['a physical disk is', { config: { scsi1: '/dev/sdb' } }, true],
  ['a CD and an unused disk are', { config: { ide2: 'none,media=cdrom', unused0: 'fast:vm-101-disk-1' } }, false],
])
testSteps('guest-restore', over, [['the guest is off', {}, 'restore']])
test.each([
  ['stopped', 'none'],
  ['running', 'restart'],
] as const)('restoring over a %s guest has the downtime %s', async (status, downtime) => {
  expect((await planIn('guest-restore', combine(over, { guest: { status } }))).plan.impact).toMatchObject({
    downtime,
    data: 'lost',
  })
})
test('the confirmation of a restore does not hold for another configuration', async () => {
  const identityWith = async (config: Record<string, string>) =>
    (await planIn('guest-restore', { ...over, config })).plan.identity
  expect(await identityWith({ scsi1: 'fast:vm-101-disk-1' })).not.toBe(await identityWith({}))
})
test.each([
  [{}, false],
  [{ lock: 'create' }, true],
  [null, true],
])('after a failed restore, a guest with %j is gone: %s', async (guest, isGone) => {
  const { leavesGuest } = await plannedStep('guest-restore', 'restore', over)
  expect(await leavesGuest?.is(readerFor({ guest }))).toBe(isGone)
})

const beside = combine(over, { input: { over: false } })
const bindMount = combine(container, holding({ mp0: '/srv,mp=/srv' }, containerConfig))
testWarning('restore.same-folders')('guest-restore', beside, [
  ['it only has volumes', container, false],
  ['it has a bind mount', bindMount, true],
])
test.each<[string, Situation, boolean, boolean]>([
  ['an unprivileged container', container, false, false],
  ['a privileged one', combine(container, holding({ unprivileged: '0' }, containerConfig)), false, true],
  ['a bind mount', bindMount, true, false],
  ['a raw LXC key', combine(container, holding({ 'lxc.cap.drop': 'mknod' }, containerConfig)), true, false],
  ['a VM with an unmapped device', holding({ usb0: 'host=1-2' }), true, false],
])('who may restore %s', async (_, change, needsRoot, needsSysModify) => {
  const { plan } = await planIn('guest-restore', combine(beside, change))
  expect([plan.needsRoot, plan.needs.some(({ privilege }) => privilege === 'Sys.Modify')]).toEqual([
    needsRoot,
    needsSysModify,
  ])
})

const asNew: Situation = { input: { archive, from: 'alder', target: 'alder', vmid: 102 } }
const address = { ipconfig0: 'ip=192.0.2.50/24' }
for (const [id, situation] of [
  ['guest-restore', beside],
  ['backup-restore', asNew],
] as const) {
  const copy = combine(situation, holding({ onboot: '1', ...address }))
  testWarning('restore.twice-beside')(id, copy, [
    ['the original exists', {}, true],
    ['another guest has its VMID', { config: otherIdentity }, false],
  ])
  testWarning('restore.other')(id, copy, [['another guest has its VMID', { config: otherIdentity }, true]])
  testWarning('restore.same-addresses')(id, copy, [
    ['the original still has the address', { config: address }, true],
    ['it has not', {}, false],
  ])
  testWarning('restore.starts-too')(id, copy, [
    ['its start at boot is turned off', {}, false],
    ['the user may not turn it off', { may: (_, privilege) => privilege !== 'VM.Config.Options' }, true],
  ])
  const restored = { other: stopped, config: otherIdentity }
  testVerify(id, 'restore', copy, [
    ['the copy has its own identity', restored, 'succeeds'],
    ['it does not exist', {}, 'fails'],
    ['it is still locked', combine(restored, { other: { lock: 'create' } }), 'fails'],
    ['it starts at boot', combine(restored, { config: { onboot: '1' } }), 'fails'],
    ['it has the original’s MAC address', { other: stopped }, 'fails'],
  ])
  test(`${id} needs to read the backup, and to create the guest and its disks`, async () => {
    const { needs } = (await planIn(id, copy)).plan
    expect(needs.map(({ path, privilege }) => `${privilege} ${path}`)).toEqual(
      expect.arrayContaining([
        'VM.Allocate /vms/102',
        'VM.Backup /vms/101',
        'Datastore.AllocateSpace /storage/nas',
        'Datastore.AllocateSpace /storage/fast',
      ]),
    )
  })
}
test.each<[string, Situation, string]>([
  ['the original exists', {}, ' unique=1 onboot=0'],
  ['it is gone', { guest: null }, ''],
  ['the user keeps its identity', { input: { unique: false } }, ' onboot=0'],
  ['a storage is chosen', { guest: null, input: { storage: 'nas' } }, ' storage=nas'],
])('the options of a restore if %s', async (_, change, options) => {
  expect(await plannedCalls('backup-restore', combine(asNew, holding({ onboot: '1' }), change))).toEqual([
    `POST /nodes/alder/qemu vmid=102 archive=${archive}${options}`,
  ])
})
testWarning('restore.old-identity')('backup-restore', asNew, [
  ['the copy keeps the identity', { input: { unique: false } }, true],
])

test('a logged disk is not removed if two shared storages have one of its name', async () => {
  const vmid = 999_000_001
  const name = `vm-${vmid}-disk-1`
  const pve = readerFor({
    guest: { vmid, name: `VM ${vmid}` },
    fast: { shared: true },
    'storage.files': ({ storage }) => [backup(19, { vmid, volid: `${storage}:${name}` })],
    'guest.lastTask': task('qmrestore'),
    'task.end': { outcome: 'lost', words: '', warnings: 0 },
    'task.log': [name],
  })
  expect(await findStrayDisks((await pve.guest.find(vmid))!, {}, pve)).toEqual({
    strayDisks: [],
    uncertainDisks: [`fast:${name}`, `nas:${name}`],
  })
})
