import { expect, test } from 'vitest'
import { frozen, guestRows } from '../../testing/rows.ts'
import { now, printed, snapshot } from '../../testing/samples.ts'
import type { Situation } from '../../testing/situation.ts'
import { planIn, plannedCalls, testChecks, testGuard, type Row } from '../../testing/tables.ts'
import { testPermissions } from '../../testing/writes.ts'
import { withDatasets } from '../../testing/zfs.ts'

const take: Situation = { input: { vmid: 101, name: 'before', memory: true, within: 60 } }
const template: Row = ['the guest is a template', { guest: { template: true } }, 'snapshot.template']

testChecks('guest-snapshot', take, [
  ...guestRows,
  frozen,
  template,
  ['PVE cannot take one', { 'guest.canSnapshot': false }, 'snapshot.not-able'],
  ['a disk is missing', { 'storage.findVolume': 'missing' }, 'power.no-volume'],
  ['the name is taken', { 'guest.snapshots': [snapshot('before')] }, 'snapshot.name-taken'],
  ['the name is reserved', { input: { name: 'Pending' } }, 'snapshot.name-reserved'],
  ['a container’s memory is wanted', { guest: { kind: 'lxc' } }, 'snapshot.no-memory-lxc'],
  ['a device keeps memory from being saved', { config: { hostpci0: '0000:01:00' } }, 'snapshot.memory-devices'],
  ['the thin pool is nearly full', { fast: { filled: 0.96 } }, 'savepoint.full'],
])

testGuard('guest-snapshot', 'take', take, [
  ['the time limit is reached', { elapsedSec: 60 }, null],
  ['the time limit has passed', { elapsedSec: 61 }, 'snapshot.too-late'],
])

const existing: Situation = { input: { vmid: 101, name: 'before' }, 'guest.snapshots': [snapshot('before')] }
const missing: Row = ['only another snapshot exists', { 'guest.snapshots': [snapshot('other')] }, 'snapshot.missing']
const withNewer: Situation = {
  'guest.snapshots': [snapshot('before'), snapshot('after', { parent: 'before', takenAt: now })],
}

testChecks('guest-snapshot-keep', existing, [...guestRows, missing])
testGuard('guest-snapshot-keep', 'keep', existing, [
  [
    'its description is edited',
    { 'guest.snapshots': [snapshot('before', { description: 'mine' })] },
    'put-back.changed',
  ],
])
testChecks('guest-snapshot-delete', existing, [...guestRows, frozen, missing])

testChecks('guest-rollback', existing, [
  ...guestRows,
  template,
  missing,
  [
    'the snapshot is unfinished',
    { 'guest.snapshots': [snapshot('before', { state: 'prepare' })] },
    'savepoint.unfinished',
  ],
  [
    'another guest uses the disk',
    { 'storage.usersOf': (volid) => (volid.startsWith('fast:vm-101-') ? [102] : []) },
    'safety.rollback-others',
  ],
  ['only the guest itself uses the disk', { 'storage.usersOf': [101] }, null],
  ['a thin pool has a newer snapshot', withNewer, null],
  ['a volume chain has a newer snapshot', { ...withNewer, fast: { kind: 'lvm' } }, 'snapshot.not-newest'],
])

const onZfs = (...names: string[]): Situation => ({
  'node.runCommand': printed(names.map((name) => `tank/vm-101-disk-0@${name}`).join('\n')),
})

testChecks('guest-rollback', { ...existing, fast: { kind: 'zfspool' } }, [
  ['ZFS has a newer snapshot', withNewer, 'snapshot.not-newest'],
  ['another tool took a newer one', onZfs('before', 'sanoid'), 'safety.zfs-newer'],
  ['another tool took an older one', onZfs('sanoid', 'before'), null],
  ['replication took a newer one', onZfs('before', '__replicate_101-0'), null],
])

const expired = snapshot('auto-abcd-1', { description: 'Steward schedule abcd. Edit this text to keep the snapshot.' })

const rotate: Situation = {
  input: { vmid: 101, series: 'abcd', label: '2', 'keep-last': 1 },
  'guest.snapshots': [expired],
}

testChecks('guest-snapshot-rotate', rotate, guestRows)

testGuard('guest-snapshot-rotate', 'delete-auto-abcd-1', rotate, [
  ['another snapshot is taken', { 'guest.snapshots': [expired, snapshot('mine')] }, null],
  [
    'its description is edited',
    {
      'guest.snapshots': [
        { ...expired, description: 'keep' },
        { ...expired, name: 'auto-abcd-2' },
      ],
    },
    'snapshot.other',
  ],
])

test('a rotation takes the new snapshot first, and then deletes only the expired one of its series', async () => {
  const others = [
    snapshot('mine'),
    { ...expired, name: 'auto-abcde-1' },
    { ...expired, name: 'auto-abcd-0', description: `${expired.description} Keep.` },
  ]
  expect(await plannedCalls('guest-snapshot-rotate', { ...rotate, 'guest.snapshots': [...others, expired] })).toEqual([
    `POST /nodes/alder/qemu/101/snapshot snapname=auto-abcd-2 description=${expired.description}`,
    'DELETE /nodes/alder/qemu/101/snapshot/auto-abcd-1',
  ])
})

test('an expired snapshot with a ZFS hold stays, and does not hold up the others', async () => {
  const situation = {
    ...rotate,
    'guest.snapshots': [expired, { ...expired, name: 'auto-abcd-0' }],
    ...withDatasets({ snapshots: ['auto-abcd-0!', 'auto-abcd-1'] }),
  }
  const { plan } = await planIn('guest-snapshot-rotate', situation)
  expect(plan.steps.map(({ id }) => id).slice(1)).toEqual(['delete-auto-abcd-1'])
  expect(plan.checks.find(({ id }) => id === 'held')?.says.params).toEqual({ names: 'auto-abcd-0' })
})

testChecks('guest-snapshot-rotate', rotate, [
  ['the pool has 8 % free', { fast: { filled: 0.92 } }, 'savepoint.full'],
  [
    'a user’s snapshot would pass for the new one',
    { 'guest.snapshots': [expired, snapshot('auto-abcd-2')] },
    'snapshot.name-taken',
  ],
])

test('on PVE 8, a rollback starts the replication without VM.Replicate', async () => {
  const calls = await plannedCalls('guest-rollback', {
    input: { vmid: 101, name: 'before' },
    alder: { version: '8.4.1' },
    may: (_, privilege) => privilege !== 'VM.Replicate',
    'guest.snapshots': [snapshot('before')],
    'guest.replication': [{ id: '101-0', target: 'beech' } as never],
  })
  expect(calls).toContain('POST /nodes/alder/replication/101-0/schedule_now')
})

testPermissions('guest-rollback', { ...existing, alder: { version: '9.3.1' } }, ['VM.PowerMgmt /vms/101'])
