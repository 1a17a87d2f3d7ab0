import { expect, test } from 'vitest'
import type { StoredCount } from '../pve-reader.ts'
import {
  backedUp,
  broken,
  count,
  counted,
  enabled,
  install,
  label,
  reported,
  saved,
  update,
  working,
} from './testing/situations.ts'
import { guestLeft, guestRows, locked, noQuorum } from '../testing/rows.ts'
import { backup, printed, snapshot, stopped, vmConfig } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'

const turnedOff: Row = ['updates are off for the guest', { 'guestUpdate.stored': null }, 'guest-update.off']

testChecks('guest-update', update('batch'), [
  ...guestRows,
  turnedOff,
  ['the guest is stopped', { guest: stopped }, 'guest-update.not-running'],
  ['a batch would remove packages', counted({ removals: ['php'] }), 'guest-update.review-removals'],
  ['a batch would change the release', counted({ newRelease: '14' }), 'guest-update.review-release'],
  ['a batch would repeat what broke the guest', broken, 'guest-update.broke-before-batch'],
])

testChecks('guest-update', update('user'), [
  ['the user reviews removals and a new release', counted({ removals: ['php'], newRelease: '14' }), null],
  ['the user repeats what broke the guest', broken, null],
])

testChecks('guest-update', update('schedule'), [
  ['pacman would run unattended', counted({ manager: 'pacman' }), 'guest-update.pacman-by-hand'],
])

const container: Situation = {
  guest: { kind: 'lxc' },
  'guestUpdate.mayEnterContainers': true,
  'node.runCommand': printed('yes'),
}
const notRoot: Row = [
  'the user may not enter containers',
  { 'guestUpdate.mayEnterContainers': false },
  'guest-update.root-only',
]

testChecks('guest-update', { ...update('user'), ...container }, [
  notRoot,
  ['the node does not allow it', { 'node.runCommand': printed('no') }, 'guest-update.not-enabled'],
])

const byBackup: Situation = {
  'guest.canSnapshot': false,
  storageConfigs: [{ id: 'nas', settings: { 'max-protected-backups': '1' }, key: null }],
}
testChecks('guest-update', { ...update('user'), ...byBackup }, [
  ['neither snapshot nor backup is possible', { nas: { active: false } }, 'guest-update.no-way-back'],
  ['the backup could not be protected', { files: [backup(19, { protected: true })] }, 'guest-update.protected-limit'],
])

const noneCan: Row = ['no guest is left', { guest: null }, 'many.none-can']
testChecks('guests-update', { ...enabled, input: { vmids: [101] } }, [turnedOff, noneCan])

testChecks('guest-update-check', { ...enabled, ...container, input: { vmids: [101] } }, [turnedOff, notRoot, noneCan])

test.each([
  ['schedule', {}, null],
  ['schedule', { removals: ['php'] }, 'guest-update.review-removals'],
  ['schedule', { newRelease: '14' }, 'guest-update.review-release'],
  ['schedule', { manager: 'pacman' }, 'guest-update.pacman-by-hand'],
  ['user', { removals: ['php'], newRelease: '14' }, null],
  ['user', { removals: ['php', 'mariadb'] }, 'guest-update.review-removals'],
  ['user', { newRelease: '15' }, 'guest-update.review-release'],
] satisfies [string, Partial<StoredCount>, string | null][])(
  'a fresh count for a %s that finds %j is refused with %s',
  async (by, fresh, key) => {
    const planned = combine(update(by), counted({ removals: ['php'], newRelease: '14' }))

    const step = await plannedStep('guest-update', 'count', planned)

    const pve = readerFor({
      ...planned,
      'guestUpdate.count': { ...count, ...fresh },
      'guestUpdate.saveCheck': () => {},
      'guestUpdate.saveReport': () => {},
    })
    expect((await step.verify(pve, null))?.key ?? null).toBe(key)
  },
)

for (const step of ['install', 'resume'])
  testGuard('guest-update', step, { ...update('user'), atStep: { 'guest.snapshots': [saved] } }, [
    ...guestLeft,
    ['all snapshots are deleted', { 'guest.snapshots': [] }, 'snapshot.missing'],
    ['its snapshot is deleted', { 'guest.snapshots': [snapshot('other')] }, 'snapshot.missing'],
  ])

testGuard('guest-update', 'reboot', update('user'), [
  ...guestLeft,
  ['a backup locks the guest', { guest: { lock: 'backup' } }, 'guest-update.waits-for-lock'],
  [
    'a guest in a batch loses its disk',
    { 'guest.atNextStart': null, 'storage.findVolume': 'missing' },
    'power.no-volume',
  ],
])

testGuard('guest-update', 'rollback', { ...update('user'), atStep: broken }, [
  ['30 minutes pass', { elapsedSec: 1800 }, null],
  ['more than 30 minutes pass', { elapsedSec: 1801 }, 'guest-update.too-late'],
  ['the clock is set back', { elapsedSec: -1 }, 'guest-update.too-late'],
  ['the guest works after a restart', working, 'guest-update.too-late'],
  ['the guest could not be checked', reported({}), 'guest-update.too-late'],
])

testChecks('guest-update-clean-up', { input: { vmid: 101, label }, ...working, 'guest.snapshots': [saved] }, [
  noQuorum,
  locked,
  [
    'only another update’s snapshot exists',
    { 'guest.snapshots': [{ ...saved, name: 'pre-update-20261219-000000' }] },
    'guest-update.nothing-to-clean',
  ],
  [
    'text was added to the description',
    { 'guest.snapshots': [{ ...saved, description: `${saved.description} Keep.` }] },
    'guest-update.nothing-to-clean',
  ],
  ['the update broke the guest', broken, 'guest-update.kept'],
  ['the guest could not be checked', reported({}), 'guest-update.kept'],
  [
    'the installation failed',
    reported({ install: { ...install, state: 'failed' }, verdicts: { check: { kind: 'works' } } }),
    'guest-update.kept',
  ],
  [
    'the description was edited',
    { 'guest.snapshots': [{ ...saved, description: 'keep' }] },
    'guest-update.nothing-to-clean',
  ],
])

const savedBackup = { node: 'alder', volid: backup(19).volid }

testChecks('guest-update-clean-up', { input: { vmid: 101, label }, ...backedUp }, [
  [
    'text was added to the notes',
    { 'backup.notes': `Steward, before update ${label}, keep` },
    'guest-update.nothing-to-clean',
  ],
  [
    'the update broke the guest',
    reported({ backup: savedBackup, verdicts: { check: { kind: 'broken', lost: ['nginx'] } } }),
    'guest-update.kept',
  ],
  ['the guest could not be checked', reported({ backup: savedBackup }), 'guest-update.kept'],
  ['the user has removed its protection', { files: [backup(19)] }, 'guest-update.nothing-to-clean'],
  ['the backup’s notes were edited', { 'backup.notes': 'keep' }, 'guest-update.nothing-to-clean'],
])

test.each([
  ['subvol-101-disk-0.subvol', 'suspend'],
  ['vm-101-disk-0.raw', 'snapshot'],
])('a container on the btrfs volume %s is backed up in %s mode', async (name, mode) => {
  const onBtrfs = { fast: { kind: 'btrfs' }, config: { rootfs: `fast:101/${name}` } }
  const { act } = await plannedStep('guest-update', 'backup', combine(update('user'), container, byBackup, onBtrfs))
  expect(act).toHaveProperty('parameters.mode', mode)
})

test.each([
  [{ parent: 'pre-update' }, undefined],
  [{ protection: '1', tags: 'new' }, 'protection, tags'],
])('a rollback after the edit %j names the settings: %s', async (config, names) => {
  const step = await plannedStep('guest-update', 'rollback', update('user'))
  let reports = await readerFor(broken).guestUpdate.reports(101)
  const pve = readerFor({
    config,
    'guest.snapshotConfig': { ...vmConfig, snaptime: '1' },
    'guestUpdate.reports': () => reports,
    'guestUpdate.saveReport': (_, report) => void (reports = [report]),
  })
  await step.capture?.(pve)
  expect((await step.remark?.(pve, null))?.params?.['names']).toBe(names)
})
