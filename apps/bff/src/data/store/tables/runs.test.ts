import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunLock } from '@steward/contracts'
import { newStepRecord } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { openDatabase, type Database } from '../database.ts'
import { migrations } from '../migrations/migrations.ts'
import { newRun } from '../testing/new-run.ts'
import { freezeStore } from './freezes.ts'
import { runStore, type NewRun } from './runs.ts'

let directory: string
let database: Database
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'steward-store-'))
  database = await openDatabase(directory)
})
afterEach(async () => {
  await database.destroy()
  rmSync(directory, { recursive: true, force: true })
})

async function create(run: NewRun): Promise<number> {
  const created = await runStore(database).create(run)
  if (created.kind !== 'created') throw new Error(created.kind)
  return created.id
}

test('two runs cannot work on the same guest, and a repeated request makes one run', async () => {
  const store = runStore(database)
  const first = newRun(101)
  const id = await create(first)
  expect(await store.create(newRun(101))).toEqual({ kind: 'busy', id })
  expect(await store.create(first)).toEqual({ kind: 'same', id })
  // Another user's key is a different key, and another cluster's guest a different guest.
  expect((await store.create(newRun(102, { key: first.record.key, user: 'mia@pve' }))).kind).toBe('created')
  expect((await store.create(newRun(101, { cluster: 'other' }))).kind).toBe('created')
  await store.save({ ...first.record, id, state: 'failed' })
  expect((await store.create(newRun(101))).kind).toBe('created')
})

test('lists the tasks of unfinished runs, and of those that have ended since a time', async () => {
  const store = runStore(database)
  for (const [at, endedAt] of [null, 99, 100].entries()) {
    const steps = [{ ...newStepRecord('stop'), upid: `ended at ${endedAt}` }]
    const id = await create(newRun(101 + at, { steps, ...(endedAt && { state: 'succeeded', endedAt }) }))
    await store.note(id, endedAt ?? 1, 'lena@pve', { step: null, kind: 'state', text: '' })
  }
  expect(await store.tasksSince(100)).toEqual(['ended at null', 'ended at 100'])
})

test('a run reserves several objects, some of them shared', async () => {
  const store = runStore(database)
  const clone = (vmid: number, more: readonly RunLock[] = [], parent: number | null = null): NewRun => {
    const run = newRun(vmid, { parent })
    const template: RunLock = { kind: 'guest', id: '9000', shared: true }
    return { ...run, plan: { ...run.plan, holds: [run.plan.subject, template, ...more] } }
  }
  const id = await create(clone(201, [{ kind: 'guest', id: '202' }]))
  await create(clone(203))
  expect(await store.create(newRun(9000))).toMatchObject({ kind: 'busy' })
  expect(await store.busy('cluster', [{ kind: 'guest', id: '9000', shared: true }])).toBeNull()
  // A child run may use the objects that its parent has locked; other runs may not.
  expect(await store.create(newRun(202))).toEqual({ kind: 'busy', id })
  expect(await store.create(newRun(202, { parent: id }))).toMatchObject({ kind: 'created' })
  const far = newRun(300, { cluster: 'other' })
  const across = { ...far, plan: { ...far.plan, holds: [{ kind: 'guest', id: '201', cluster: 'cluster' } as const] } }
  expect(await store.create(across)).toEqual({ kind: 'busy', id })
})

test('a plan does not start if another run has worked on its objects in the meantime', async () => {
  const store = runStore(database)
  const address: RunLock = { kind: 'address', id: '10.0.0.5' }
  const clone = (vmid: number): NewRun => {
    const run = newRun(vmid)
    return { ...run, plan: { ...run.plan, holds: [run.plan.subject, address] } }
  }
  const first = clone(201)
  const waits = await create(newRun(203, { state: 'paused', pausedFor: 'person' }))
  const before = await store.moment()
  const id = await create(first)
  const meanwhile = await store.moment()
  expect(await store.touchedBy('cluster', [address], before)).toBeNull()
  expect(await store.create(clone(202), { since: before })).toEqual({ kind: 'busy', id })
  await store.save({ ...first.record, id, state: 'succeeded', endedAt: 2 })
  for (const since of [before, meanwhile]) {
    expect(await store.touchedBy('cluster', [address], since)).toBe(id)
    expect(await store.create(clone(202), { since })).toEqual({ kind: 'touched', id })
  }
  // A run that only waited has changed nothing.
  expect((await store.create(newRun(203), { since: meanwhile })).kind).toBe('created')
  expect(waits).toBeLessThan(id)
  expect((await store.create(clone(202), { since: await store.moment() })).kind).toBe('created')
})

test('a waiting run cannot continue while another uses its objects', async () => {
  const store = runStore(database)
  const first = newRun(101, { state: 'paused', pausedFor: 'sign-in' })
  const id = await create(first)
  const other = await create(newRun(101))
  await store.save({ ...first.record, id, state: 'running', pausedFor: null })
  expect(await store.busy('cluster', [{ kind: 'guest', id: '101' }])).toBe(other)
})

test('runs of an earlier release are read and keep their reservations', async () => {
  const dataDir = join(directory, 'old')
  const old = await openDatabase(dataDir, Object.fromEntries(Object.entries(migrations).slice(0, 5)))
  const { record, plan } = newRun(101)
  const row = { cluster: 'cluster', user: record.user, key: record.key, parent: null, started_at: 1 }
  await old
    .insertInto('runs')
    .values({ ...row, subject: 'guest/101', active: 1, record: JSON.stringify(record), plan: JSON.stringify(plan) })
    .execute()
  await old.destroy()
  const renewed = await openDatabase(dataDir)
  const store = runStore(renewed)
  expect(await store.unfinished()).toMatchObject([{ record: { input: record.input }, plan }])
  expect(await store.create(newRun(101))).toMatchObject({ kind: 'busy' })
  await renewed.destroy()
})

test('lines that are written at the same moment are all stored', async () => {
  const store = runStore(database)
  const id = await create(newRun(101))
  const texts = Array.from({ length: 20 }, (_, at) => `line ${at}`)
  await Promise.all(texts.map((text) => store.note(id, 1, 'lena@pve', { step: null, kind: 'state', text })))
  expect((await store.log(id)).map((line) => line.text).toSorted()).toEqual(texts.toSorted())
})

test('runs of a removed cluster do not continue under its id', async () => {
  const store = runStore(database)
  const gone = await create(newRun(101))
  await store.note(gone, 1, 'lena@pve', { step: null, kind: 'state', text: 'running' })
  const kept = await create(newRun(101, { cluster: 'other' }))
  await store.forget('cluster')
  expect((await store.unfinished()).map((run) => run.record.id)).toEqual([kept])
  expect(await store.log(gone)).toEqual([])
})

test('a new pause replaces the earlier one, and can be ended', async () => {
  const store = freezeStore(database)
  const freeze = { by: 'lena@pve', at: 1, until: null, reason: 'holidays' }
  await store.save('cluster', freeze)
  await store.save('cluster', { ...freeze, reason: 'longer' })
  expect(await store.read('cluster')).toEqual({ ...freeze, reason: 'longer' })
  await store.save('cluster', null)
  expect(await store.read('cluster')).toBeNull()
})
