import { expect, test } from 'vitest'
import { archive, backup, snapshot, stopped, vmConfig } from '../../testing/samples.ts'
import { readerFor, type Situation } from '../../testing/situation.ts'
import { testCalls, testFailureHandling, testLocks, testSteps, testWarnings } from '../../testing/step-tables.ts'
import { plannedStep } from '../../testing/tables.ts'
import { guestBackup, newBackupVerification, newestBackup } from './backup.ts'

const over: Situation = { input: { vmid: 101, archive, from: 'alder', over: true } }
const beside: Situation = { input: { over: false } }

testCalls('guest-restore', over, [
  ['a stopped guest is replaced', { guest: stopped }, [`POST /nodes/alder/qemu vmid=101 archive=${archive} force=1`]],
  [
    'a copy would start at boot',
    { ...beside, 'storage.backupConfig': { ...vmConfig, onboot: '1' } },
    [`POST /nodes/alder/qemu vmid=102 archive=${archive} unique=1 onboot=0`],
  ],
])

testFailureHandling('guest-restore', over, [
  ['the guest is replaced', {}, { restore: 'provenByTask targetState' }],
  ['a copy is made', beside, { restore: 'undo provenByTask targetState untilDone' }],
])

testLocks('guest-restore', over, [['a copy is made', beside, ['guest 101', 'guest 102']]])

testSteps('backup-restore', { input: { archive, from: 'alder', target: 'beech', vmid: 102 } }, [
  ['no start is mentioned', {}, 'restore'],
  ['a start is declined', { input: { start: false } }, 'restore'],
  ['a start is requested', { input: { start: true } }, 'restore start'],
])

const backUp: Situation = { input: { vmid: 101, storage: 'nas' } }
const keepOne: Situation = { 'GET /nodes/{node}/vzdump/defaults': { 'prune-backups': 'keep-last=1' } }
const withoutPruning = ['POST /nodes/alder/vzdump vmid=101 storage=nas mode=snapshot compress=zstd remove=0']

testCalls('guest-backup', backUp, [
  ['there is no limit', {}, withoutPruning],
  ['the only backup is protected', { ...keepOne, files: [backup(19, { protected: true })] }, withoutPruning],
  ['it is another guest’s', { ...keepOne, files: [backup(19, { vmid: 102 })] }, withoutPruning],
])

testWarnings('guest-backup', backUp, [
  ['an older backup is deleted', { ...keepOne, input: { prune: true } }, 'backup.deletes'],
  ['the storage holds the disks too', { config: { scsi0: 'nas:101/vm-101-disk-0.qcow2' } }, 'backup.same-storage'],
])

test('only a successful task and a new backup of the same guest prove a backup', async () => {
  const step = await plannedStep('guest-backup', 'backup', backUp)
  const before = (await step.capture?.(readerFor({}))) ?? null
  const verifyWith = (vmid: number) => step.verify(readerFor({ files: [backup(19), backup(20, { vmid })] }), before)
  expect(step.provenByTask).toBe(true)
  expect(await verifyWith(101)).toBeNull()
  expect(await verifyWith(102)).toMatchObject({ key: 'backup.not-there' })
})

testWarnings('guest-restore', over, [
  ['snapshots are lost', { 'guest.snapshots': [snapshot('before')] }, 'restore.snapshots'],
  ['a disk is newer than the backup', { config: { scsi1: 'fast:vm-101-disk-1' } }, 'restore.detaches'],
  ['the backup’s owner is unknown', { 'storage.backupConfig': null }, 'restore.own-unknown'],
])

testWarnings('guest-backup', { ...backUp, guest: { kind: 'lxc' } }, [
  ['a disk is detached', { config: { unused0: 'fast:vm-101-disk-1' } }, 'backup.left-out-unused'],
  ['a volume is left out', { config: { mp0: 'fast:vm-101-disk-1,mp=/data' } }, 'backup.left-out'],
  ['a bind mount is left out', { config: { mp0: '/srv,mp=/data' } }, 'backup.left-out-bind'],
])

test('an unfinished backup is neither the proof of a new one nor the newest', async () => {
  const place = { vmid: 101, node: 'alder', storage: 'nas' }
  const pve = readerFor({ files: [backup(20, { fault: 'unfinished' }), backup(19)] })
  expect(await newBackupVerification(place).verify(pve, [archive])).toMatchObject({ key: 'backup.not-there' })
  expect(await newestBackup(pve, place)).toBe(archive)
})

test('the first backup on a storage is expected to be as large as the last one elsewhere', async () => {
  const input = guestBackup.input.parse(backUp.input)
  const readings = await guestBackup.read(
    input,
    readerFor({ ...backUp, 'storage.files': [], 'backup.lastArchiveBytes': 82 }),
  )
  expect(guestBackup.effects?.(input, readings)).toContainEqual(expect.objectContaining({ bytes: 82 }))
})
