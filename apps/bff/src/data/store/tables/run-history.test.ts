import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { RunRecord } from '@steward/runbooks'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createHistoryKeeper } from '../../../changes/runs/history.ts'
import { openDatabase, sqliteConnectionOf, type Database } from '../database.ts'
import { newRun } from '../testing/new-run.ts'
import { runHistory, runsPerPage, type ListedRun, type RunHistory } from './run-history.ts'
import { runStore, type RunStore } from './runs.ts'
import { versionStore } from './versions.ts'

let directory: string
let database: Database
let store: RunStore
let history: RunHistory
beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'steward-store-'))
  database = await openDatabase(directory)
  store = runStore(database)
  history = runHistory(database)
})
afterEach(async () => {
  await database.destroy()
  rmSync(directory, { recursive: true, force: true })
})

let vmid = 100
const done = { state: 'succeeded', endedAt: 1 } as const
async function add(more: Partial<RunRecord> = done): Promise<RunRecord> {
  const run = newRun((vmid += 1), more)
  return { ...run.record, id: (await store.create(run)).id }
}

const idsOf = (runs: readonly ListedRun[]) => runs.map((run) => ('row' in run ? run.scope.id : run.record.id))
const summarize = (release: string, cleanUpAt: number | null = null) =>
  history.summarize(1000, [], (_id, read) => {
    const {
      run: { record },
      children,
    } = read()
    const row = { children: children.map((child) => child.record.state) }
    return { record, summary: { scope: { id: record.id }, row }, description: { release }, cleanUpAt } as never
  })
const descriptionOf = async ({ id }: RunRecord) => (await store.find('cluster', id))?.description

test('the first page has the unfinished runs of any age, and later pages have the rest', async () => {
  const oldest = await add()
  const running = await add({})
  for (let count = 0; count < runsPerPage; count += 1) await add()
  await summarize('first')
  const first = idsOf(await history.list('cluster'))
  expect(first).toEqual([...Array.from({ length: runsPerPage }, (_, at) => runsPerPage + 2 - at), running.id])
  expect(idsOf(await history.list('cluster', running.id))).toEqual([oldest.id])
  expect(await history.list('cluster', oldest.id)).toEqual([])
})

test('a child run is listed separately only while it waits', async () => {
  const child = await add({ parent: (await add({})).id })
  const isListed = async () => idsOf(await history.list('cluster')).includes(child.id)
  expect(await isListed()).toBe(false)
  await store.save({ ...child, state: 'paused', pausedFor: 'person' })
  expect(await isListed()).toBe(true)
  await store.save({ ...child, ...done })
  expect(await isListed()).toBe(false)
  expect(idsOf(await history.listChildren('cluster'))).toEqual([child.id])
})

test('a description stays until its own run goes on, and a summary follows the child runs', async () => {
  const batch = await add({ state: 'partly', endedAt: 1 })
  const child = await add({ parent: batch.id, state: 'needs-attention' })
  expect([await summarize('first'), await summarize('second')]).toEqual([1, 0])

  await store.save({ ...child, ...done })
  await summarize('second')
  expect(await history.list('cluster')).toMatchObject([{ row: { children: ['succeeded'] } }])
  expect(await descriptionOf(batch)).toEqual({ release: 'first' })

  await store.save({ ...child, state: 'running', undoing: true })
  expect(await descriptionOf(child)).toBeUndefined()
})

test('a run awaits its clean-up until that has started or is too late', async () => {
  const { id, runbook } = await add()
  const awaiting = async (after: number) => (await history.awaitingCleanUp([runbook], after)).map((run) => run.id)
  expect(await awaiting(100)).toEqual([id])
  await summarize('first', 50)
  expect([await awaiting(49), await awaiting(50)]).toEqual([[id], []])
  await add({ planned: { follows: id } as never })
  expect(await awaiting(49)).toEqual([])
})

test('a limit removes a run with its child runs and logs, unless any of them is newer, unfinished or looked up', async () => {
  const old = await add()
  const oldChild = await add({ ...done, parent: old.id })
  await store.note(oldChild.id, 1, 'lena@pve', { step: null, kind: 'state', text: 'succeeded' })
  const parents = []
  for (const more of [
    { state: 'needs-attention' },
    { endedAt: 200 },
    { runbook: 'guest-restore' },
    { runbook: 'permission-remove' },
  ] as const) {
    parents.unshift((await add()).id)
    await add({ ...done, ...more, parent: parents[0] ?? null })
  }
  expect(await history.removeOlderThan(100, 25)).toBe(1)
  expect(idsOf(await history.list('cluster', Number.MAX_SAFE_INTEGER))).toEqual(parents)
  expect([await store.find('cluster', oldChild.id), await store.log(oldChild.id)]).toEqual([null, []])
})

test('a limit keeps a run whose clean-up is still to come', async () => {
  await add()
  await summarize('first', 150)
  expect([await history.removeOlderThan(100, 25), await history.removeOlderThan(200, 25)]).toEqual([0, 1])
})

test('a run that cannot be read does not hold up the summaries of the others', async () => {
  // Without a runbook, it needs no readings.
  const [healthy, damaged] = [await add({ ...done, runbook: 'retired' as never }), await add()]
  await database.updateTable('runs').set({ plan: '{' }).where('id', '=', damaged.id).execute()
  const error = vi.fn()
  await createHistoryKeeper({ log: { error }, history } as never).summarize()
  expect(error).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ run: damaged.id }), expect.any(String))
  expect(await descriptionOf(healthy)).toBeDefined()
})

test('no query reads all runs of a cluster, or all that ever held an object', async () => {
  const { record, plan } = newRun(100)
  const run = { ...record, id: 1 }
  const locks = [plan.subject]
  const since = { last: 1, active: new Map([[1, 1]]) }
  // A new method does not compile without a line here.
  const calls: Record<Exclude<keyof RunStore | keyof RunHistory, 'forget'> | 'runsOn', () => Promise<unknown>> = {
    create: () => store.create({ record, plan }, { since }),
    moment: () => store.moment(),
    touchedBy: () => store.touchedBy('cluster', locks, since),
    save: () => store.save({ ...run, ...done }),
    fromSchedules: () => store.fromSchedules(1, ['permission-remove']),
    hasSucceededAfter: () => store.hasSucceededAfter({ record: run, plan }, { sameInput: true }),
    isFollowedBy: () => store.isFollowedBy(run, run),
    ofRunbooks: () => store.ofRunbooks(['save-point']),
    recent: () => store.recent('cluster'),
    newestOf: () => store.newestOf('guest-power'),
    note: () => store.note(1, 1, 'lena@pve', { step: null, kind: 'state', text: '' }),
    find: () => store.find('cluster', 1),
    childrenOf: () => store.childrenOf(1),
    continuationOf: () => store.continuationOf(run),
    log: () => store.log(1),
    titles: () => store.titles([1]),
    tasksSince: () => store.tasksSince(1),
    unfinished: () => store.unfinished(),
    busy: () => store.busy('cluster', locks),
    heldGuests: () => store.heldGuests('cluster'),
    waitingOn: () => store.waitingOn('cluster', plan.subject),
    reserveId: () => store.reserveId(),
    byKey: () => store.byKey('cluster', 'lena@pve', 'key'),
    list: () => history.list('cluster'),
    listChildren: () => history.listChildren('cluster'),
    summarize: () => summarize('first'),
    awaitingCleanUp: () => history.awaitingCleanUp(['guest-update'], 1),
    removeOlderThan: () => history.removeOlderThan(100, 25),
    runsOn: () => versionStore(database).runsOn('cluster', ['guest/%'], { after: 1, until: 2 }),
  }
  const executed = vi.spyOn(database.getExecutor(), 'compileQuery')
  for (const call of Object.values(calls)) await call()
  const queries = executed.mock.results.map(({ value }) => value)
  const conflicts = { sql: 'select * from run_conflicts where run = 1', parameters: [] }
  const steps = [...queries, conflicts].flatMap(({ sql, parameters }) =>
    sqliteConnectionOf(database)
      .prepare(`explain query plan ${sql}`)
      .all(...parameters)
      .map((step) => `${Object(step).detail} in: ${sql}`),
  )
  expect(queries.length).toBeGreaterThan(Object.keys(calls).length)
  const readsAll = /^SCAN (?!schedules|\(|CONSTANT|run_summaries .*run_summaries_due)|\(cluster=\?( AND subject=\?)?\)/
  const isFirstPage = /INDEX runs_listed .* order by "id" desc limit \?$/
  expect(steps.filter((step) => readsAll.test(step) && !isFirstPage.test(step))).toEqual([])
})
