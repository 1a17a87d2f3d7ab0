import { expect, test } from 'vitest'
import type { UpdateReport } from '../../reader/guest-update.ts'
import { guestLeft, guestRows } from '../../testing/rows.ts'
import { gib, managed, now, printed, stopped } from '../../testing/samples.ts'
import { combine, readerFor, type Situation } from '../../testing/situation.ts'
import { testChildRuns, testConfirmation, testSkipping, testSteps, testWarnings } from '../../testing/step-tables.ts'
import { planIn, plannedStep, testChecks, testGuard } from '../../testing/tables.ts'
import { enabled, install, label, saved } from '../testing/situations.ts'
import {
  after,
  container,
  failed,
  listed,
  listing,
  onShare,
  passed,
  project,
  report,
  shared,
  updatable,
  withProject,
} from './testing/situations.ts'

const own: Situation = { self: { vmid: 101, node: 'alder' } }
const byBackup: Situation = { 'guest.canSnapshot': false }
const withFree = (freeBytes: number) => listed({ dataRoot: { path: '/var/lib/docker', freeBytes, fileSystems: [] } })
const wikiFailed = after(report({ ...failed, label: '20261219-000000' }, { name: 'wiki' }))

testChecks('application-update', updatable, [
  ...guestRows,
  ['applications are off', { 'applications.stored': null }, 'application.off'],
  ['the guest is stopped', { guest: stopped }, 'guest-update.not-running'],
  ['the project is unknown', listed({ projects: [] }), 'application.not-listed'],
  ['its files were edited', withProject({ files: 'edited' }), 'application.left-edited'],
  ['its files are missing', withProject({ files: 'missing' }), 'application.left-other-tool'],
  ['it is Steward', withProject({ isSteward: true }), 'application.left-steward'],
  ['the new image may not fit', withFree(1.4 * gib), 'application.no-room'],
  [
    'the new image does not fit into containerd’s store',
    listed({ imageStore: { path: '/var/lib/containerd', freeBytes: gib, fileSystems: [] } }),
    'application.no-room',
  ],
  ['the new image fits', withFree(1.5 * gib), null],
  ['a user repeats a bad image', after(report(failed)), null],
  ['a user updates beside an undecided update', wikiFailed, null],
])
testChecks('application-update', combine(updatable, { input: { onFailure: 'roll-back' } }), [
  ['Steward runs in the guest', own, 'application.own-guest'],
  ['there is only a backup', byBackup, 'application.will-offer-restore'],
])
testChecks('application-update', combine(updatable, { input: { by: 'batch' } }), [
  ['the image has failed before', after(report(failed)), 'application.broke-before-batch'],
  ['another update waits for a decision', wikiFailed, 'application.other-undecided'],
  [
    'another update has not been checked yet',
    { ...after(report({}, { name: 'wiki' })), 'guestUpdate.isUpdating': () => true },
    null,
  ],
])

const inContainer: Situation = {
  guest: { kind: 'lxc' },
  'guestUpdate.mayEnterContainers': true,
  'node.runCommand': printed('yes'),
}
const notRoot = ['the user is not root', { 'guestUpdate.mayEnterContainers': false }, 'guest-update.root-only'] as const
testChecks('application-update', { ...updatable, ...inContainer }, [
  notRoot,
  ['the node does not allow it', { 'node.runCommand': printed('no') }, 'application.not-enabled'],
])

for (const step of ['install', 'resume'])
  testGuard('application-update', step, { ...updatable, 'guest.snapshots': [saved] }, [
    ...guestLeft,
    ['the snapshot is gone', { 'guest.snapshots': [] }, 'snapshot.missing'],
  ])

const job = container({ name: 'notes-migrate-1', service: 'migrate', image: 'example/migrator', state: 'exited' })
testWarnings('application-update', updatable, [
  ['it has data on a share', withProject({ coverage: onShare }), 'application.leaves'],
  ['its last update is undecided', after(report(failed)), 'application.still-undecided'],
  ['a job with its own image is not run', withProject({ containers: [container(), job] }), 'application.not-run'],
])

const chosen = (onFailure: 'ask' | 'roll-back', coverage = onShare) =>
  listed({ projects: [project({ coverage })] }, [{ name: 'notes', onFailure, webPage: null }])
const start = 'count pull wait-pull record-guest record'
const up = 'install wait-install resume wait-resume reset-tags wait-reset-tags check'
const back = 'rollback start wait-docker revert wait-revert check-rollback'
const asks = `${start} take ${up} recount result discard-snapshot`
const rollsBack = asks.replace('recount', `${back} recount`)

testSteps('application-update', updatable, [
  ['the snapshot holds all of its data and no other', {}, rollsBack],
  ['HA manages the guest', { guest: managed('started') }, rollsBack.replace('rollback', 'stop rollback')],
  ['it has data on a share', withProject({ coverage: onShare }), asks],
  ['another application runs', withProject({ coverage: shared }), asks],
  ['its setting is to roll back', chosen('roll-back'), rollsBack],
  ['the request overrules its setting', { ...chosen('roll-back'), input: { onFailure: 'ask' } }, asks],
  ['Steward runs in the guest', { ...chosen('roll-back'), ...own }, asks],
  ['there is only a backup', { ...chosen('roll-back'), ...byBackup }, `${start} backup ${up} recount result`],
])

const broken = { ...updatable, ...after(report(failed)) }
testSkipping('application-update', 'rollback', broken, [
  ['it is broken', {}, 'runs'],
  ['it works', after(report(passed)), 'is skipped'],
  ['it may still be starting', after(report({ verdicts: { check: { kind: 'unknown' } } })), 'is skipped'],
  ['the fresh listing has shown data outside', after(report(failed, { rollsBack: false })), 'is skipped'],
])
testGuard('application-update', 'rollback', broken, [
  ['31 minutes pass', { elapsedSec: 1860 }, 'guest-update.too-late'],
])

const refused = {
  ...updatable,
  ...after(report({ install: { ...install, state: 'failed' } })),
  'guestUpdate.saveReport': undefined,
}
testSkipping('application-update', 'reset-tags', refused, [
  ['the old container still runs', { 'applications.health': [container()] }, 'runs'],
  ['the new one has run', { 'applications.health': [container({ imageId: 'new' })] }, 'is skipped'],
  ['the container is gone', { 'applications.health': [] }, 'is skipped'],
  ['the guest does not answer', { 'applications.health': null }, 'is skipped'],
])

const nas = {
  volume: null,
  path: '/mnt/nas',
  isReadOnly: false,
  driver: null,
  fileSystems: [{ path: '/mnt/nas', type: 'nfs4', source: 'nas:/x', isOnVirtualDisk: null }],
}
const rolledBack = report({ ...failed, label: '20261219-000000', rollback: 'done' })

test.each([
  ['user', {}, [], { rollsBack: true, isHeldBack: false }],
  ['user', { mounts: [nas] }, [], 'application.coverage-changed'],
  ['schedule', { mounts: [nas] }, [], { rollsBack: false, isHeldBack: false }],
  ['schedule', {}, [rolledBack], { rollsBack: true, isHeldBack: true }],
  ['schedule', { registry: { kind: 'failed', reason: 'limited' } }, [], 'application.registry-limited'],
] as const)('the count of a %s finds %j', async (by, changes, earlier, expected) => {
  const reports: UpdateReport[] = []
  const situation = combine(updatable, { input: { by } }, after(...earlier))
  const fresh = {
    kind: 'listed',
    ...listing({ projects: [project({ containers: [container(changes as never)] })] }),
  } as const
  const pve = readerFor({
    ...situation,
    'applications.list': fresh,
    'applications.count': fresh,
    'applications.health': null,
    'guestUpdate.saveReport': (_, it) => void reports.push(it),
  })
  const refusal = await (await plannedStep('application-update', 'count', situation)).verify(pve, null)
  expect(refusal?.key ?? { rollsBack: reports[0]?.application?.rollsBack, isHeldBack: reports[0]?.isHeldBack }).toEqual(
    expected,
  )
})

const nothingNew = withProject({
  containers: [container({ registry: { kind: 'digest', digest: 'd1', isNewer: false } })],
})
const counted = (name: string) => after(report({ label: '20261219-000000', install: null }, { name, countedAt: now }))

test.each([
  ['has a newer image', {}, false],
  ['has a newer image that has failed before', after(rolledBack), true],
  ['had none at the daily check', nothingNew, true],
  ['had none at its own last update', { ...nothingNew, ...counted('notes') }, true],
  ['had none when another one was updated', { ...nothingNew, ...counted('wiki') }, false],
  ['has a newer image since 16 minutes', { elapsedSec: 960 }, true],
])('a schedule for an application that %s asks the registries: %s', async (_, change, asks) => {
  const situation = combine(updatable, { input: { by: 'schedule' } }, change)
  const pve = readerFor({
    ...situation,
    'applications.list': null,
    'applications.count': { kind: 'failed', reason: 'unreadable' },
  })
  const refusal = await (await plannedStep('application-update', 'count', situation)).verify(pve, null)
  expect(refusal?.key).toBe(asks ? 'application.unreadable' : 'guest-update.no-answer')
})

test('the plan names the projects with the same tag, however they spell it', async () => {
  const other = (name: string, image: string) => project({ name, containers: [container({ image })] })
  const projects = [project(), other('copy', 'docker.io/example/notes'), other('old', 'example/notes:1')]
  const { plan } = await planIn('application-update', { ...updatable, ...listed({ projects }) })
  expect(plan.application?.sharedTags).toEqual([{ name: 'copy', image: 'example/notes:latest' }])
})

test('a user who may not run commands in the guest learns nothing from the plan', async () => {
  const { plan } = await planIn('application-update', { ...updatable, may: () => false })
  expect(JSON.stringify([plan.application, plan.checks])).not.toMatch(/example|not-listed/)
  expect(plan.needs).toContainEqual(expect.objectContaining({ privilege: 'VM.GuestAgent.Unrestricted' }))
})

testChildRuns(
  'guests-update',
  { ...updatable, ...enabled, input: { vmids: [101], applications: [{ vmid: 101, name: 'notes' }] } },
  [
    ['it has both kinds', {}, ['guest-update vmid=101 by=batch', 'application-update vmid=101 name=notes by=batch']],
    ['the application is edited', withProject({ files: 'edited' }), ['guest-update vmid=101 by=batch']],
  ],
)

const deciding = combine(broken, { input: { label }, 'guest.snapshots': [saved] })
const later = (name: string) => report({ ...passed, label: '20261221-000000' }, { name })

for (const runbook of ['application-recheck', 'application-keep'] as const) {
  testChecks(runbook, deciding, [
    ['the guest is gone', { guest: null }, 'check.guest-missing'],
    ['the update has worked', after(report(passed)), 'application.nothing-to-decide'],
    ['it names another application', { input: { name: 'wiki' } }, 'application.nothing-to-decide'],
  ])
  testChecks(runbook, { ...deciding, ...inContainer }, [notRoot])
}

testChecks('application-rollback', deciding, [
  ['the guest is gone', { guest: null }, 'check.guest-missing'],
  ['the guest hangs', { 'guest.agentRuns': null }, null],
  ['the snapshot is gone', { 'guest.snapshots': [] }, 'snapshot.missing'],
  ['it was updated again', after(later('notes'), report(failed)), null],
  [
    'only the images of an earlier update would go back',
    { ...after(later('notes'), report(failed)), input: { imagesOnly: true } },
    'application.no-way-back',
  ],
  [
    'a rollback to an earlier snapshot has undone it',
    after(report({ ...failed, wasReverted: true })),
    'application.no-way-back',
  ],
  ['its old images are removed', after(report(passed, { isCleaned: true })), 'application.no-way-back'],
  ['it is rolled back', after(report({ ...failed, rollback: 'done' })), 'application.already-rolled-back'],
  ['only its images were', after(report({ ...failed, rollback: 'done' }, { isImagesOnly: true })), null],
])
testChecks('application-rollback', { ...deciding, ...inContainer }, [notRoot])
testWarnings('application-rollback', deciding, [
  ['another application was updated since', after(later('wiki'), report(failed)), 'application.undoes-later'],
  [
    'it has followed a failed one',
    after(report(failed, { followsFailure: true })),
    'application.snapshot-holds-failure',
  ],
  ['only the images go back', { input: { imagesOnly: true } }, 'application.old-images-new-data'],
])
testSteps('application-rollback', deciding, [
  ['the guest goes back', {}, `${back} recount result`],
  ['only the images go back', { input: { imagesOnly: true } }, 'revert wait-revert check-rollback recount result'],
])
test('a rollback that PVE refuses stops the run, so that the old images never meet the new data', async () => {
  for (const id of ['rollback', 'revert'])
    expect(await plannedStep('application-rollback', id, deciding)).not.toHaveProperty('continuesAfterFailure')
})
const unchecked = after(report({ ...failed, rollback: 'done' }))
testSteps('application-recheck', deciding, [
  ['the update has failed', {}, 'wait-install check recount result'],
  ['its rollback could not be checked', unchecked, 'check-rollback recount result'],
])
testChecks('application-keep', deciding, [['it is rolled back', unchecked, 'application.nothing-to-decide']])
testConfirmation('application-rollback', deciding, [
  ['30 minutes are lost', after(report({ ...failed, savedAt: now - 1800 })), null],
  ['more is lost', after(report({ ...failed, savedAt: now - 1801 })), 'web'],
])

const cleaning = { ...updatable, ...after(report(passed)), input: { vmid: 101, label }, 'guest.snapshots': [saved] }
testSteps('guest-update-clean-up', cleaning, [
  ['the snapshot is there', {}, 'delete images'],
  ['a user has deleted the snapshot', { 'guest.snapshots': [] }, 'images'],
  ['the guest is stopped', { guest: stopped }, 'delete'],
])
testChecks('guest-update-clean-up', cleaning, [
  [
    'a user keeps the snapshot',
    { 'guest.snapshots': [{ ...saved, description: 'keep' }] },
    'guest-update.nothing-to-clean',
  ],
  ['the update waits for a decision', after(report(failed)), 'guest-update.kept'],
])
