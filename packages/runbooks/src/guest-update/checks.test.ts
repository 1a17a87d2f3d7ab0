import { expect, test } from 'vitest'
import type { StoredCount } from '../pve-reader.ts'
import { newReport, type UpdateReport } from './report.ts'
import { guestLeft, guestRows, locked, noQuorum } from '../testing/rows.ts'
import { archive, backup, now, printed, snapshot, stopped } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { plannedStep, testChecks, testGuard, type Row } from '../testing/tables.ts'

const label = '20261220-000000'
const packages = [{ name: 'nginx', from: '1', to: '2', isSecurity: false }]
const settings = { rollBack: true, reboot: true, isCritical: false, backupStorage: null }
const count: StoredCount = {
  kind: 'counted',
  system: { id: 'debian', name: 'Debian 13' },
  manager: 'apt',
  packages,
  removals: [],
  held: [],
  newRelease: null,
  needsReboot: false,
  digest: 'd1',
  at: now,
  securitySince: null,
}
const counted = (changes: Partial<StoredCount>): Situation => ({
  'guestUpdate.stored': { settings, count: { ...count, ...changes }, obstacle: null },
})

const install = { state: 'succeeded', remaining: 0, needsReboot: false, log: '' } as const
const reported = (changes: Partial<UpdateReport>): Situation => ({
  'guestUpdate.reports': [
    { ...newReport({ label, packages, digest: 'd1', isHeldBack: false }), install, savedAt: now, ...changes },
  ],
})

const broken = reported({ verdicts: { 'check-restart': { kind: 'broken', lost: ['nginx'] } } })

const working = reported({ verdicts: { 'check-restart': { kind: 'works' } } })

const enabled: Situation = {
  ...counted({}),
  config: { agent: '1' },
  'guest.agentRuns': true,
  'guestUpdate.reports': [],
  'guestUpdate.webPage': () => null,
}
const update = (by: string): Situation => ({ ...enabled, input: { vmid: 101, by } })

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
  'node.printed': printed('yes'),
}
const notRoot: Row = [
  'the user may not enter containers',
  { 'guestUpdate.mayEnterContainers': false },
  'guest-update.root-only',
]

testChecks('guest-update', { ...update('user'), ...container }, [
  notRoot,
  ['the node does not allow it', { 'node.printed': printed('no') }, 'guest-update.not-enabled'],
])

const byBackup: Situation = {
  'guest.canSnapshot': false,
  'storage.configs': [{ id: 'nas', settings: { 'max-protected-backups': '1' }, key: null }],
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

const saved = snapshot(`pre-update-${label}`, {
  description: 'Taken by Steward before an update. Edit this text to keep the snapshot.',
})

testGuard('guest-update', 'install', { ...update('user'), atStep: { 'guest.snapshots': [saved] } }, [
  ...guestLeft,
  ['its snapshot is deleted', { 'guest.snapshots': [snapshot('other')] }, 'snapshot.missing'],
])

testGuard('guest-update', 'reboot', update('user'), [
  ...guestLeft,
  ['a backup locks the guest', { guest: { lock: 'backup' } }, 'guest-update.waits-for-lock'],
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

const backedUp: Situation = {
  ...reported({ backup: { node: 'alder', volid: archive }, verdicts: { check: { kind: 'works' } } }),
  files: [backup(19, { protected: true })],
  'backup.notes': `Steward, before update ${label}`,
}
testChecks('guest-update-clean-up', { input: { vmid: 101, label }, ...backedUp }, [
  ['the backup’s notes were edited', { 'backup.notes': 'keep' }, 'guest-update.nothing-to-clean'],
])
