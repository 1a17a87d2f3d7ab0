import { expect, test } from 'vitest'
import { baselineOf, compareWithBaseline } from '../health.ts'
import { brokenBy, holdsBack, lastInstalling, resultOfUpdate } from '../report.ts'
import { install } from '../testing/situations.ts'
import { imageStateOf, servicesOf, stateOf, updateOf, whyLeftAlone } from './describe.ts'
import { failedJobOf, wasReverted } from './listing.ts'
import { givenUpOf, healthOf } from './scopes.ts'
import { container, failed, passed, project, report } from './testing/situations.ts'

const current = { kind: 'digest', digest: 'd1', isNewer: false } as const
const database = (changes = {}) =>
  container({ name: 'notes-db-1', service: 'db', image: 'postgres:17', ports: [], registry: current, ...changes })

test.each([
  ['example/notes', 'up-to-date'],
  ['registry.lan:5000/notes', 'up-to-date'],
  ['example/notes:arm64v8-latest', 'up-to-date'],
  ['example/notes:1.24.3', 'pinned'],
  ['postgres:17-alpine', 'pinned'],
  [`example/notes:latest@sha256:${'a'.repeat(64)}`, 'pinned'],
])('%s without a newer image is %s', (image, state) => {
  expect(imageStateOf(container({ image, registry: current }))).toBe(state)
})

test.each([
  [
    'a rebuilt fixed tag',
    [container({ registry: current }), database({ registry: { ...current, isNewer: true } })],
    'available',
  ],
  ['a pinned database', [database(), container({ registry: current })], 'up-to-date'],
  [
    'one refusal',
    [container({ registry: current }), database({ registry: { kind: 'failed', reason: 'refused' } })],
    'not-checked',
  ],
  [
    'a newer image of a stopped service',
    [container({ registry: current }), container({ service: 'job', state: 'exited' })],
    'up-to-date',
  ],
])('a project with %s', (_, containers, update) => {
  expect(updateOf(project({ containers })).update).toBe(update)
})

test.each([
  [{}, {}, 'running', undefined],
  [{}, { restarts: 3, uptimeSec: 4 }, 'failing', 'db'],
  [{}, { restarts: 3, uptimeSec: 400 }, 'running', undefined],
  [{ health: 'unhealthy' }, {}, 'failing', 'web'],
  [{ state: 'created', exitCode: 128 }, { state: 'created' }, 'failing', 'web'],
  [{ state: 'exited' }, {}, 'failing', 'web'],
  [{}, { state: 'exited', exitCode: 137 }, 'failing', 'db'],
  [{}, { state: 'exited', exitCode: 137, image: 'example/worker', isOutOfMemory: true }, 'failing', 'db'],
  [{}, { state: 'exited', image: 'example/migrate' }, 'running', undefined],
  [{ state: 'exited', exitCode: 143 }, { state: 'exited' }, 'stopped', undefined],
  [{ health: 'starting' }, {}, 'starting', undefined],
] as const)('with web %j and db %j, the project is %s', (web, db, state, service) => {
  const found = stateOf(servicesOf(project({ containers: [database(db), container(web)] })))
  expect([found.state, found.fault?.service]).toEqual([state, service])
})

test('an image that was built here is left alone, but not a newer database beside it', () => {
  const built = container({ registry: { kind: 'built' } })
  expect(whyLeftAlone(project({ containers: [built, database()] }), true)).toBe('built')
  expect(
    whyLeftAlone(project({ containers: [built, database({ registry: { ...current, isNewer: true } })] }), true),
  ).toBeNull()
})

const answering = (status: number | null, port = 8080) => ({
  ports: [{ port, isLoopback: false, isWeb: true, status }],
})

test.each([
  ['is recreated under another name', {}, { name: 'notes_web_1', uptimeSec: 3 }, 'works'],
  ['gets another random port', answering(200, 32_770), answering(200, 32_771), 'works'],
  ['is seen between two crashes', {}, { restarts: 2, uptimeSec: 1 }, 'broken'],
  ['fails a health check that is new', {}, { health: 'unhealthy' }, 'broken'],
  ['has not passed its health check yet', {}, { health: 'starting' }, 'unknown'],
  ['answers with an error', {}, answering(500), 'broken'],
  ['does not answer yet', {}, answering(null), 'unknown'],
] as const)('an application that %s', (_, before, afterwards, kind) => {
  const sampleOf = (changes: object) => ({ health: healthOf([container(changes)]), page: null })
  expect(compareWithBaseline(baselineOf(sampleOf(before), sampleOf(before)), sampleOf(afterwards)).kind).toBe(kind)
})

test('crashes only end the wait once the database has run for a while', () => {
  const crashing = container({ state: 'restarting', restarts: 6 })
  expect(givenUpOf([crashing, database({ uptimeSec: 20 })])).toEqual([])
  expect(givenUpOf([crashing, database()])).toEqual(['web'])
})

const restored = { rollback: 'done', verdicts: { ...failed.verdicts, 'check-rollback': { kind: 'works' } } } as const

test.each([
  [passed, {}, 'updated', 'updated'],
  [passed, { failedJob: 'migrate' }, 'install-failed', 'job-failed'],
  [passed, { stillFailing: 'web' }, 'updated-unchecked', 'still-failing'],
  [{ ...passed, install: { ...install, state: 'cut-off' } }, {}, 'install-failed', 'install-failed'],
  [{}, {}, 'check-failed', 'unseen'],
  [failed, {}, 'broken', 'broken'],
  [failed, { isKept: true }, 'updated-unchecked', 'kept'],
  [{ ...failed, rollback: 'begun' }, {}, 'broken', 'rollback-failed'],
  [restored, { areTagsBack: true }, 'rolled-back', 'rolled-back'],
  [restored, { areTagsBack: true, stillFailing: 'web' }, 'broken', 'failed-before'],
  [
    { ...restored, verdicts: { 'check-rollback': { kind: 'nothing-recorded' } } },
    { areTagsBack: true },
    'check-failed',
    'rollback-unchecked',
  ],
  [passed, { stillFailing: 'web', followsFailure: true }, 'broken', 'not-repaired'],
  [restored, { areTagsBack: false }, 'check-failed', 'tags-not-back'],
  [restored, { areTagsBack: true, isImagesOnly: true }, 'rolled-back', 'old-images'],
  [{ install: null }, { pull: 'failed' }, 'not-installed', 'pull-failed'],
  [{ install: null }, { isUntouched: true, areTagsBack: true }, 'not-installed', 'refused'],
] as const)('the result of %j with %j is %s', (changes, own, outcome, key) => {
  expect(resultOfUpdate(report(changes, own))).toMatchObject({ outcome, says: { key: `application.result-${key}` } })
})

test('the broken service is named without its ports', () => {
  expect(brokenBy(report(failed))).toEqual(['web'])
})

const offered = (name: string, to: string) => ({ name, from: null, to, isSecurity: null })

test.each([
  ['the bad image', [offered('web', 'd2')], true],
  ['the bad image and a newer database', [offered('web', 'd2'), offered('db', 'x')], true],
  ['a newer image', [offered('web', 'd3')], false],
])('after a rollback, a schedule that finds %s', (_, waiting, isHeld) => {
  expect(holdsBack(report(restored, { areTagsBack: true, isKept: true }), waiting)).toBe(isHeld)
})

test('the update of an application says nothing about the packages or another application', () => {
  const reports = [report(failed)]
  expect([undefined, 'wiki', 'notes'].map((name) => lastInstalling(reports, name))).toEqual([null, null, reports[0]])
})

test('a rollback in PVE is recognised by the image that runs', () => {
  expect(wasReverted(report(passed), project())).toBe(true)
  expect(wasReverted(report(passed), project({ containers: [container({ imageId: 'new' })] }))).toBe(false)
})

test.each([
  [{ imageId: 'new', exitCode: 1 }, 'migrate'],
  [{ imageId: 'new', exitCode: 0 }, undefined],
  [{ imageId: 'old', exitCode: 1 }, undefined],
])('after an update, a job with %j has failed: %s', (changes, name) => {
  const job = container({ service: 'migrate', state: 'exited', ...changes })
  expect(failedJobOf(report(passed), project({ containers: [container({ imageId: 'new' }), job] }))).toBe(name)
})
