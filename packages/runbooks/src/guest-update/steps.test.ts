import { expect, test } from 'vitest'
import { upgradeReadings } from '../stored-readings.ts'
import { archive, managed, snapshot } from '../testing/samples.ts'
import { readerFor, type Situation } from '../testing/situation.ts'
import {
  testCalls,
  testChildRuns,
  testLocks,
  testSkipping,
  testSteps,
  testVerify,
  testWarnings,
} from '../testing/step-tables.ts'
import { planIn, plannedStep } from '../testing/tables.ts'
import {
  backedUp,
  broken,
  count,
  enabled,
  install,
  label,
  reported,
  saved,
  settings,
  update,
  working,
} from './testing/situations.ts'
import { planDifference } from '../engine/plan-difference.ts'

const configured = (changes: Partial<typeof settings>): Situation => ({
  'guestUpdate.stored': { settings: { ...settings, ...changes }, count, obstacle: null },
})
const byUser = update('user')
const own: Situation = { self: { vmid: 101, node: 'alder' } }
const byBackup: Situation = { 'guest.canSnapshot': false }
const first = 'count record take install wait resume wait-resume'
const check = 'check restart restart-off check-restart'
const rollback = 'rollback start check-rollback'
const last = 'recount result discard-snapshot'

testSteps('guest-update', byUser, [
  ['reboot and rollback are on', {}, `${first} reboot ${check} ${rollback} ${last}`],
  ['reboot is off', configured({ reboot: false }), `${first} ${check} ${rollback} ${last}`],
  ['rollback is off', configured({ rollBack: false }), `${first} reboot ${check} ${last}`],
  ['HA manages the guest', { guest: managed('started') }, `${first} reboot ${check} stop ${rollback} ${last}`],
  ['Steward runs in the guest', own, `${first} check ${last}`],
  [
    'no snapshot is possible',
    byBackup,
    `count record backup install wait resume wait-resume reboot ${check} recount result`,
  ],
])

testWarnings('guest-update', byUser, [
  [
    'its disk is on ZFS',
    { 'safety.storageTraits': new Map([['fast', { kind: 'zfspool' } as never]]) },
    'guest-update.newest-only',
  ],
])

test('a full storage is named with its free space before the backup, and as the cause of its failure', async () => {
  const situation = { ...byUser, ...byBackup, nas: { free: 8 * 1024 ** 2 } }
  const { checks } = (await planIn('guest-update', situation)).plan
  expect(checks.find(({ id }) => id === 'room')?.says).toMatchObject({
    key: 'backup.full',
    params: { context: 'little', size: expect.stringMatching(/^8(?:\.0)?\sMiB$/) },
  })
  const step = await plannedStep('guest-update', 'backup', situation)
  expect(
    step.explainFailure?.({ outcome: 'failed', words: 'job errors', warnings: 0 }, [
      'zstd: error 70 : Write error : No space left on device',
    ]),
  ).toMatchObject({
    key: 'storage.ran-full',
  })
})

testLocks('guest-update', byUser, [['the guest is on alder', {}, ['node alder shared']]])

test('the backup before an update is protected and prunes nothing', async () => {
  expect((await plannedStep('guest-update', 'backup', { ...byUser, ...byBackup })).act).toMatchObject({
    parameters: { mode: 'snapshot', remove: '0', protected: '1' },
  })
})

test.each([
  ['take', {}],
  ['backup', byBackup],
])('step %s must succeed, and is never undone', async (id, change) => {
  const step = await plannedStep('guest-update', id, { ...byUser, ...change })
  expect(step.optional || step.continuesAfterFailure).toBeFalsy()
  expect(step.undo).toBe('nothing-to-undo')
})

for (const step of ['take', 'install'])
  testSkipping('guest-update', step, byUser, [
    ['packages are waiting', reported({}), 'runs'],
    ['nothing is waiting', reported({ packages: [] }), 'is skipped'],
    ['the update is held back', reported({ isHeldBack: true }), 'is skipped'],
  ])

testSkipping('guest-update', 'reboot', byUser, [
  ['a reboot is needed', reported({ install: { ...install, needsReboot: true } }), 'runs'],
  ['none is needed', reported({}), 'is skipped'],
  ['the need is unknown', reported({ install: { ...install, needsReboot: null } }), 'is skipped'],
  ['the installation failed', reported({ install: { ...install, state: 'failed', needsReboot: true } }), 'is skipped'],
])

testSkipping('guest-update', 'resume', byUser, [
  ['the installation has succeeded', reported({ disturbedAt: 1 }), 'is skipped'],
  ['it has failed by itself', reported({ install: { ...install, state: 'failed' } }), 'is skipped'],
  ['it has failed during a shutdown', reported({ install: { ...install, state: 'failed' }, disturbedAt: 1 }), 'runs'],
  ['it was cut off', reported({ install: { ...install, state: 'cut-off' } }), 'runs'],
])

test.each(['none', 'locked', 'changed'] as const)(
  'a second attempt that ends as %s still counts as cut off',
  async (state) => {
    const states: unknown[] = []
    const pve = readerFor({
      ...reported({ wasResumed: true }),
      'guestUpdate.installState': { ...install, state },
      'guestUpdate.saveReport': (_, report) => void states.push(report.install?.state),
    })
    await (await plannedStep('guest-update', 'wait-resume', byUser)).verify(pve, null)
    expect(states).toEqual(['cut-off'])
  },
)

test('a run of an earlier release keeps its steps', async () => {
  const { book, input, plan } = await planIn('guest-update', byUser)
  const { canResume: _, ...stored } = Object(plan.readings)
  const steps = book.steps(input, upgradeReadings(book, stored, { version: 1, input }), (() => 'alder') as never)
  expect(steps.map(({ id }) => id).join(' ')).toContain('install wait reboot')
})

const firstCheckFailed = reported({ verdicts: { check: { kind: 'broken', lost: ['nginx'] } } })

testSkipping('guest-update', 'restart', byUser, [
  ['the guest is broken', firstCheckFailed, 'runs'],
  ['it works', reported({ verdicts: { check: { kind: 'works' } } }), 'is skipped'],
  ['its health is unknown', reported({ verdicts: { check: { kind: 'unknown' } } }), 'is skipped'],
])

for (const step of ['stop', 'rollback'])
  testSkipping('guest-update', step, { ...byUser, guest: managed('started') }, [
    ['a restart has not helped', broken, 'runs'],
    ['a restart has helped', working, 'is skipped'],
    ['only the first check failed', firstCheckFailed, 'is skipped'],
    ['its health is unknown', reported({ verdicts: { 'check-restart': { kind: 'unknown' } } }), 'is skipped'],
    ['it is too late', { ...broken, elapsedSec: 1801 }, 'is skipped'],
  ])

const withSnapshot = (changes: Parameters<typeof reported>[0]): Situation => ({
  ...reported(changes),
  'guest.snapshots': [saved],
})

testSkipping('guest-update', 'discard-snapshot', byUser, [
  ['nothing was installed', withSnapshot({ install: null }), 'runs'],
  ['the run took no snapshot', withSnapshot({ install: null, savedAt: null }), 'is skipped'],
  ['packages were installed', withSnapshot({}), 'is skipped'],
  ['the installation failed', withSnapshot({ install: { ...install, state: 'failed' } }), 'is skipped'],
  ['the installation may be running', withSnapshot({ install: { ...install, state: 'running' } }), 'is skipped'],
])

testVerify(
  'guest-update',
  'wait',
  { ...byUser, ...reported({}), 'guestUpdate.saveReport': () => {}, 'guestUpdate.installState': install },
  [
    ['the installation has ended', {}, 'succeeds'],
    ['it is running', { 'guestUpdate.installState': { ...install, state: 'running' } }, 'fails'],
    ['the agent is briefly away', { 'guestUpdate.installState': null }, 'fails'],
    ['a backup runs', { guest: { lock: 'backup' } }, 'fails'],
  ],
)

const child = (vmid: number) => `guest-update vmid=${vmid} by=batch`

testChildRuns('guests-update', { ...enabled, input: { vmids: [101, 102] }, other: {} }, [
  ['one guest is locked', { other: { lock: 'backup' } }, [child(101)]],
  ['Steward runs in the first', own, [child(102), `${child(101)} alone`]],
  ['both are critical', configured({ isCritical: true }), [`${child(101)} alone`, `${child(102)} alone`]],
  ['a schedule updates one', { input: { vmids: [102], by: 'schedule' } }, ['guest-update vmid=102 by=schedule']],
])

testCalls('guest-update-clean-up', { input: { vmid: 101, label } }, [
  [
    'the update took a snapshot',
    { ...working, 'guest.snapshots': [snapshot('mine'), saved] },
    [`DELETE /nodes/alder/qemu/101/snapshot/${saved.name}`],
  ],
  [
    'it made a backup',
    backedUp,
    [
      `PUT /nodes/alder/storage/nas/content/${archive} protected=0`,
      `DELETE /nodes/alder/storage/nas/content/${archive}`,
    ],
  ],
  [
    'the Backup Server refuses to delete it',
    { ...backedUp, 'backup.refusesPruning': true },
    [`PUT /nodes/alder/storage/nas/content/${archive} protected=0`],
  ],
])

test('an update that an earlier release has scheduled starts with the steps added since', async () => {
  const { book, input, plan } = await planIn('guest-update', byUser)
  const { canResume: _, ...stored } = Object(plan.readings)
  const readings = upgradeReadings(book, stored, { version: 1, input })
  expect(planDifference(book, { input, readings }, { input, readings: plan.readings })).toBeNull()
})
