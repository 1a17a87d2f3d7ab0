import { expect, test, vi } from 'vitest'
import type { Verdict, UpdateReport } from '../reader/guest-update.ts'
import { archive, backup, managed, now, snapshot, stopped, task } from '../testing/samples.ts'
import { combine, readerFor, type Situation } from '../testing/situation.ts'
import { planIn, plannedCalls, plannedStep, plannedSteps } from '../testing/tables.ts'
import {
  backedUp,
  broken,
  count,
  counted,
  install,
  label,
  reported,
  saved,
  settings,
  update,
  working,
} from './testing/situations.ts'

const planned = update('user')
const lost: Verdict = { kind: 'broken', lost: ['nginx'] }
const byHa: Situation = { guest: managed('started') }
const byBackup: Situation = { 'guest.canSnapshot': false }
const needsReboot = reported({ install: { ...install, needsReboot: true } })
const turnedOff: Situation = {
  'guestUpdate.stored': { settings: { ...settings, rollBack: false, reboot: false }, count, obstacle: null },
}
const self: Situation = { self: { vmid: 101, node: 'alder' } }

test.each<[string, string[], later: Situation, atPlan?: Situation]>([
  ['the guest works', [], reported({ verdicts: { check: { kind: 'works' } } })],
  ['the guest cannot be checked', [], reported({ verdicts: { check: { kind: 'unknown' } } })],
  ['a reboot is needed', ['reboot'], needsReboot],
  ['a reboot is needed but turned off', [], needsReboot, turnedOff],
  ['Steward’s own guest needs a reboot', [], needsReboot, self],
  ['the installation fails', [], reported({ install: { ...install, state: 'failed', needsReboot: true } })],
  ['the first check fails', ['restart', 'check-restart'], reported({ verdicts: { check: lost } })],
  [
    'the guest is broken and off',
    ['restart-off', 'check-restart'],
    { ...reported({ verdicts: { check: lost } }), guest: stopped },
  ],
  ['a restart helps', [], working, byHa],
  ['the check after the restart sees nothing', [], reported({ verdicts: { 'check-restart': { kind: 'unknown' } } })],
  ['a restart does not help', ['rollback'], broken],
  ['a restart does not help a guest of HA', ['stop', 'rollback'], broken, byHa],
  ['the snapshot is too old', [], { ...broken, elapsedSec: 1801 }, byHa],
  ['the rollback is turned off', [], broken, turnedOff],
  ['there is only a backup', [], broken, byBackup],
  ['Steward’s own guest is broken', [], reported({ verdicts: { check: lost, 'check-restart': lost } }), self],
  ['the rollback has failed', ['start'], reported({ rollback: 'begun' })],
  ['the rollback is done', ['start', 'check-rollback'], reported({ rollback: 'done' })],
  ['nothing was installed', ['discard-snapshot'], reported({ install: null })],
  ['the installation still runs', [], reported({ install: { ...install, state: 'running' } })],
  ['no snapshot was taken', [], reported({ install: null, savedAt: null })],
])('if %s, the recovery steps that are due are %j', async (_, expected, later, atPlan = {}) => {
  const due: string[] = []
  for (const step of await plannedSteps('guest-update', combine(planned, atPlan)))
    if (
      /reboot|start|stop|rollback|discard/.test(step.id) &&
      (!step.isNeeded || (await step.isNeeded(readerFor(later))))
    )
      due.push(step.id)
  expect(due).toEqual(expected)
})

test.each([
  ['take', 'capture', { savedAt: now }],
  ['restart', 'capture', { hasTriedBoot: true }],
  ['rollback', 'capture', { rollback: 'begun' }],
  ['rollback', 'remark', { rollback: 'done' }],
] as const)('step %s records in its %s %j', async (id, member, recorded) => {
  const save = vi.fn()
  const step = await plannedStep('guest-update', id, planned)
  await step[member]?.(readerFor({ ...reported({ savedAt: null }), 'guestUpdate.saveReport': save }), null)
  expect(save).toHaveBeenCalledWith(101, expect.objectContaining(recorded))
})

const before = { units: ['nginx'], ports: [], containers: [], webPage: null }
const units = (active: string[], failed: string[] = [], isBooting = false): Situation => ({
  'guestUpdate.health': { isBooting, units: { active, failed }, ports: [], containers: [] },
})
const erring: Situation = {
  ...reported({ before: { ...before, webPage: 'http://web/' } }),
  'guestUpdate.pageState': 'error',
}
const resumed = reported({ before, watch: { check: 'check-restart', since: now - 120 } })
const shuttingDown = [{ type: 'stopall', id: '', startedAt: now, isRunning: true }]
const notRebooted = reported({ before })

test.each<[string, string, first: Situation, later?: Situation]>([
  ['the service runs', 'works after 60 s', units(['nginx'])],
  ['the service is missing', 'broken after 180 s', { ...units([]), ...notRebooted }],
  ['Steward has restarted after 120 s of that', 'broken after 60 s', { ...units([]), ...resumed }],
  ['the page shows an error', 'broken after 60 s', { ...units(['nginx']), ...erring }],
  ['the node shuts down', 'no verdict', { ...units([]), 'guestUpdate.tasksSince': shuttingDown }],
  ['it is missing after a boot', 'broken after 300 s', units([], ['other'])],
  ['it has failed for good', 'broken after 30 s', units([], ['nginx'])],
  ['it has failed while the guest boots', 'broken after 300 s', units([], ['nginx'], true)],
  ['the guest does not answer', 'unknown after 300 s', { 'guestUpdate.health': null }],
  ['a backup locks the guest', 'no verdict', { ...units([]), guest: { lock: 'backup' } }],
  ['the guest stays off after its reboot', 'broken after 30 s', { guest: stopped }],
  ['it is off without a reboot', 'unknown after 30 s', { guest: stopped, ...notRebooted }],
  ['a user shuts it down in PVE', 'unknown after 30 s', { guest: stopped, 'guest.lastTask': task('qmshutdown') }],
  ['a user shuts it down from inside', 'unknown after 30 s', units(['nginx']), { guest: stopped }],
  ['it is removed', 'unknown after 0 s', { guest: null }],
  ['nothing worked before', 'nothing-recorded after 0 s', reported({ before: { ...before, units: [] } })],
])('if %s, the check before a rollback ends with: %s', async (_, expected, first, later = first) => {
  const step = await plannedStep('guest-update', 'check-restart', planned)
  let result = 'no verdict'
  for (let elapsedSec = 0; elapsedSec <= 330; elapsedSec += 30) {
    const save = (__: number, { verdicts }: UpdateReport) => {
      if (verdicts['check-restart']) result = `${verdicts['check-restart'].kind} after ${elapsedSec} s`
    }
    const situation = combine(reported({ before, hasTriedBoot: true }), elapsedSec === 0 ? first : later)
    if ((await step.verify(readerFor({ ...situation, elapsedSec, 'guestUpdate.saveReport': save }), null)) === null)
      break
  }
  expect(result).toBe(expected)
})

test('the baseline has only what ran in two samples after the boot', async () => {
  const step = await plannedStep('guest-update', 'record', planned)
  const save = vi.fn()
  for (const [at, seen] of [
    units(['nginx', 'fsck'], [], true),
    units(['nginx', 'fsck']),
    units(['nginx', 'cron']),
  ].entries())
    await step.verify(
      readerFor({ ...reported({}), ...seen, elapsedSec: at * 10, 'guestUpdate.saveReport': save }),
      null,
    )
  expect(save).toHaveBeenCalledExactlyOnceWith(101, expect.objectContaining({ before }))
})

const snapshots = '/nodes/alder/qemu/101/snapshot'

test('an update takes, rolls back to and discards only its own snapshot', async () => {
  expect((await plannedCalls('guest-update', planned)).filter((call) => call.includes(snapshots))).toEqual([
    `POST ${snapshots} snapname=${saved.name} description=${saved.description}`,
    `POST ${snapshots}/${saved.name}/rollback`,
    `DELETE ${snapshots}/${saved.name}`,
  ])
})

test('the backup before an update prunes nothing, and is not confused with another', async () => {
  const step = await plannedStep('guest-update', 'backup', combine(planned, byBackup))
  expect(step.act).toMatchObject({ parameters: { storage: 'nas', remove: '0', protected: '1' } })
  expect(await step.isAlreadyDone?.(readerFor(backedUp))).toBe(true)
  expect(await step.isAlreadyDone?.(readerFor({ ...backedUp, 'backup.notes': 'nightly' }))).toBe(false)
})

test.each([
  [{}, null],
  [{ removals: ['php'] }, 'web'],
  [{ newRelease: '14' }, 'web'],
])('an update with %j asks to type %s', async (found, confirm) => {
  expect((await planIn('guest-update', combine(planned, counted(found)))).plan.confirm).toBe(confirm)
})

test('the clean-up follows two days later', async () => {
  const { book, input, plan } = await planIn('guest-update', planned)
  expect(book.cleanUp?.(input, plan.readings, { state: 'succeeded', steps: [], endedAt: 0 })).toMatchObject({
    input: { vmid: 101, label },
    at: now + 2 * 86_400,
  })
})

const content = `/nodes/alder/storage/nas/content/${archive}`

test.each<[string, Situation, string[]]>([
  ['snapshot', { ...working, 'guest.snapshots': [snapshot('mine'), saved] }, [`DELETE ${snapshots}/${saved.name}`]],
  [
    'backup',
    { ...backedUp, files: [18, 19, 20].map((day) => backup(day, { protected: true })) },
    [`PUT ${content} protected=0`, `DELETE ${content}`],
  ],
])('the clean-up deletes only the update’s own %s', async (_, situation, calls) => {
  expect(await plannedCalls('guest-update-clean-up', { ...situation, input: { vmid: 101, label } })).toEqual(calls)
})

test('an update records its own backup for the clean-up, not a newer protected one', async () => {
  const save = vi.fn()
  const step = await plannedStep('guest-update', 'backup', combine(planned, byBackup))
  const pve = readerFor({
    ...reported({}),
    files: [18, 19, 20].map((day) => backup(day, { protected: true })),
    'backup.notes': ({ volid }) => (volid === archive ? `Steward, before update ${label}\n` : 'keep'),
    'guestUpdate.saveReport': save,
  })
  await step.outputs?.volume?.(pve, null)
  expect(save).toHaveBeenCalledWith(101, expect.objectContaining({ backup: { node: 'alder', volid: archive } }))
})

test('a guest gets five minutes to shut down, and a failed boot or rollback does not end the recovery', async () => {
  expect(await plannedCalls('guest-update', planned)).toContain('POST /nodes/alder/qemu/101/status/reboot timeout=300')
  for (const id of ['reboot', 'rollback'])
    expect(await plannedStep('guest-update', id, planned)).toHaveProperty('continuesAfterFailure', true)
})
