import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import SQLite from 'better-sqlite3'
import { afterEach, describe, expect, test } from 'vitest'
import { findRunbook, outputLookupFor, upgradeRun } from '@steward/runbooks'
import type { Simulator } from '@steward/testing/start-simulator'
import { freePort } from '../listen.ts'
import { openSimulator } from '../simulator.ts'
import { eventually, guestsOf, startSteward, testClock, type TestBrowser, type TestSteward } from '../steward.ts'
import { advanceOneTick } from '../time.ts'
import { publicNamesOfRelease } from './names.ts'
import { replayRequests, type ApiRequestStep } from './replay-requests.ts'
import { findBreakingChanges, type ResponseShape, responseShapeOf } from './shape.ts'

/** A recording by `tools/record-release.ts`: the replies to a program, and the data directory after a power failure. */
type Release = {
  recordedAt: number
  cookies: Record<string, string>
  answers: { step: ApiRequestStep; status: number; shape: ResponseShape }[]
  names: ReturnType<typeof publicNamesOfRelease>
  files: Record<string, string>
}
const directory = join(import.meta.dirname, 'releases')
const releases = readdirSync(directory).map((file) => file.replace('.json.gz', ''))
const open = (name: string): Release =>
  JSON.parse(gunzipSync(readFileSync(join(directory, `${name}.json.gz`))).toString())

/** Replies that differ because the earlier ones were wrong, as listed in `lost`, each with the reason. */
const corrected: Readonly<Record<string, string>> = {
  'GET /api/clusters/{cluster}/pve/cluster/backup .data[][]: map instead of number, string':
    'This is PVE’s own reply. PVE sends a job’s retention as an object, but the simulator had sent a string.',
}
/** Each rule has its own parameters and forms, and which problem is found first is chance. */
const byRule = /\/findings \.rows\[\]\.(?:params|repairs\[\]\.given)\./

test.each(releases)('scripts, variables, pages and flags of release %s still exist', (name) => {
  const now = Object.values(publicNamesOfRelease(join(import.meta.dirname, '../../../../..'))).flat()
  const former = Object.values(open(name).names)
  expect(former.every((names) => names.length > 5)).toBe(true)
  expect(former.flat().filter((item) => !now.includes(item))).toEqual([])
})

test.each(releases)('every run stored by release %s builds the steps that it recorded', (name) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'steward-earlier-'))
  for (const [file, text] of Object.entries(open(name).files))
    writeFileSync(join(dataDir, file), Buffer.from(text, 'base64'))
  const database = new SQLite(join(dataDir, 'steward.db'))
  const rows = database.prepare('select record from runs').pluck().all() as string[]
  database.close()
  rmSync(dataDir, { recursive: true })
  expect(rows.length).toBeGreaterThan(5)
  for (const run of rows.map((row) => upgradeRun(JSON.parse(row)))) {
    const book = findRunbook(run.runbook) ?? expect.fail(`${run.runbook} no longer exists`)
    const idsOf = (steps: readonly { id: string }[]) => steps.map(({ id }) => id)
    // The steps of a batch are its child runs, which get their ids when they are planned.
    if (book.batch) expect(book.batch(run.input, run.facts).runs, run.runbook).toHaveLength(run.steps.length)
    else expect(idsOf(book.steps(run.input, run.facts, outputLookupFor(run))), run.runbook).toEqual(idsOf(run.steps))
  }
})

let simulator: Simulator
let steward: TestSteward
describe.each(releases)('since release %s', (name) => {
  afterEach(async () => {
    await steward.end()
    await simulator.stop()
  })

  test('a program written for it still finds the fields that it uses', async () => {
    const { answers } = open(name)
    simulator = await openSimulator(['--speed', '20'])
    steward = await startSteward()
    const [node] = simulator.nodes
    const given = {
      code: steward.door.code(),
      host: node?.host,
      port: node?.port,
      fingerprint: node?.fingerprint,
      token: simulator.readingToken,
    }
    const cookies = new Map<string, string>()
    const lost: string[] = []
    const recorded = new Map(answers.map((answer) => [answer.step, answer]))
    const steps = answers.flatMap((answer) => {
      // A guest's history begins a few seconds after the first reading, and is null until then.
      if (answer.step.call.includes('/past/') && answer.shape.fields)
        return [{ ...answer.step, until: 'since' }, answer.step]
      if (answer.step.call !== 'GET /api/clusters/{cluster}') return [answer.step]
      // The recording began some seconds after the connection, when the version was known.
      const step = { ...answer.step, until: answer.shape.fields?.['firstLook'] ? 'firstLook' : 'version' }
      recorded.set(step, answer)
      return [{ ...step, until: 'version' }, step]
    })
    // `firstLook` exists only during the first reading, which is slowed down until the field has been seen.
    const slowDown = (ms: number) => simulator.event('latency', { ms })
    let isSlow = steps.some(({ until }) => until === 'firstLook')
    if (isSlow) await slowDown(100)
    await replayRequests(
      steps,
      given,
      async (method, url, body) => {
        await advanceOneTick()
        const response = await steward.app.inject({
          method: method as 'GET',
          url,
          headers: { 'x-steward': '1', cookie: [...cookies].map((pair) => pair.join('=')).join('; ') },
          ...(body !== undefined && { payload: body as object }),
        })
        for (const cookie of response.cookies) cookies.set(cookie.name, cookie.value)
        if (isSlow && url.endsWith('/nodes')) {
          isSlow = false
          await slowDown(0)
        }
        return { status: response.statusCode, body: response.json() }
      },
      (step, { status, body }) => {
        const { call, until } = step
        const former = recorded.get(step)
        if (!former) return
        if (status !== former.status) lost.push(`${call}: ${status} ${JSON.stringify(body)}`)
        else
          lost.push(
            ...findBreakingChanges(former.shape, responseShapeOf(body), until === undefined).map(
              (what) => `${call} ${what}`,
            ),
          )
      },
    )
    expect(lost.filter((what) => !(what in corrected) && !byRule.test(what))).toEqual([])
  })

  test('its data directory opens completely, and unfinished runs continue or say what they wait for', async () => {
    const { files, recordedAt, cookies, answers } = open(name)
    const hadBoards = answers.some(({ step }) => step.call.startsWith('PUT /api/boards'))
    simulator = await openSimulator(['--speed', '20'])
    const dataDir = mkdtempSync(join(tmpdir(), 'steward-earlier-'))
    for (const [file, text] of Object.entries(files)) writeFileSync(join(dataDir, file), Buffer.from(text, 'base64'))
    // Another test's SSH server may listen on the recorded port, and would show another host key.
    const { stored, scheduled } = moved(dataDir, simulator, await freePort())
    const clock = testClock()
    clock.jump(recordedAt + 600 - clock.now() / 1000)
    steward = await startSteward({}, dataDir, {}, clock)

    const before = await steward.browser(`steward=${cookies['steward']}`).call('readSession')
    expect(before).toMatchObject({ setup: 'done', session: { user: 'root@pam', mode: 'known' } })

    const root = steward.browser()
    const cluster = before.clusters[0]?.id ?? ''
    await root.signIn(cluster)
    const params = { cluster }
    // The guests are read with the stored token.
    await eventually(async () => (await guestsOf(root, cluster)).length > 5, 'the guests')
    expect(await root.call('listConnections')).toMatchObject([{ name: 'Home', reading: 'token' }])

    const { rows } = await root.call('listFindings', { params })
    const noted = new Set(rows.flatMap((row) => [row.snooze?.reason, row.onPurpose?.reason]))
    expect(noted).toEqual(new Set([undefined, 'it is meant so', 'the part is ordered']))
    const { settings } = await root.call('listRules', { params })
    expect(settings).toMatchObject({ switches: { 'guest-agent-off': false }, ignores: ['minecraft'] })

    const settled = await eventually(async () => {
      clock.jump(5)
      const runs = await root.call('listRuns', { params })
      return runs.every((run) => run.state !== 'running') && runs
    }, 'the runs to go on')
    expect(new Set(settled.map(({ id }) => id))).toEqual(
      new Set([...scheduled, ...stored.flatMap(({ id, record }) => (record.parent === null ? [id] : []))]),
    )
    for (const { id, record } of stored) {
      const run = await root.call('readRun', { params: { cluster, run: String(id) } })
      if (record.endedAt !== null) expect(run).toMatchObject({ state: record.state, endedAt: record.endedAt })
      else expect(run.endedAt ?? run.pausedFor ?? run.problem, JSON.stringify(run)).not.toBeNull()
      expect([...run.steps, ...run.runs]).toHaveLength(record.steps.length)
    }
    expect(await root.call('checkAudit')).toMatchObject({ firstBroken: null })
    const { nodes } = await root.call('readChannel', { params })
    // The node has an earlier script, which remains in use.
    expect(nodes.find(({ node }) => node === 'birch')?.state).toMatch(/^(proven|outdated)$/)
    expect((await root.call('listBoards')).map((board) => board.name)).toEqual(hadBoards ? ['Home'] : [])
    expect((await root.call('listTargets')).map((target) => target.name)).toEqual(hadBoards ? ['Phone'] : [])

    if (answers.some(({ step }) => step.call.endsWith('/schedules'))) await expectUnattendedWork(root, cluster)

    clock.jump(3600)
    await root.signIn(cluster)
    for (const id of scheduled) {
      const run = { cluster, run: String(id) }
      const end = () =>
        eventually(async () => {
          clock.jump(1)
          const now = await root.call('readRun', { params: run })
          return (now.endedAt !== null || now.state === 'needs-attention') && now
        }, 'a scheduled run to end')
      // This cluster has problems that the recorded one did not have. They are checked after the plans are compared.
      if ((await end()).problem?.key === 'planned.problems')
        await root.call('decideRun', { params: run, body: { what: 'start-now' } })
      expect(await end()).toMatchObject({ state: 'succeeded', problem: null })
    }
    expect(steward.log()).not.toContain('"level":50')
  })
})

async function expectUnattendedWork(root: TestBrowser, cluster: string) {
  const params = { cluster }
  const schedules = (await root.call('listSchedules', { params })).toSorted((a, b) => a.id - b.id)
  expect(schedules).toMatchObject([
    { definition: { action: { kind: 'shutdown' }, recurrence: { cron: '0 23 * * *' } }, paused: { by: 'root@pam' } },
    { definition: { action: { kind: 'restore-test', guests: { vmids: [101] } } } },
    { definition: { action: { kind: 'snapshot', keepCount: 7 } }, results: [{ run: expect.any(Number) }] },
  ])
  expect((await root.call('listRestoreTests', { params })).tests).toMatchObject([{ vmid: 101, result: 'proven' }])
  const { guests } = await root.call('listGuestUpdates', { params })
  expect(guests.filter(({ settings }) => settings)).toMatchObject([
    { vmid: 103, settings: { rollBack: false, reboot: true } },
  ])
  const update = (await root.call('listRuns', { params })).find(({ runbook }) => runbook === 'guest-update')
  const { steps, state } = await root.call('readRun', { params: { cluster, run: String(update?.id) } })
  expect(steps.find(({ id }) => id === 'install')).toMatchObject({ state: 'done' })
  // The guest of this simulated cluster has never installed anything.
  expect(state).not.toBe('succeeded')
}

type StoredRun = {
  id: number
  record: {
    state: string
    endedAt: number | null
    parent: number | null
    steps: unknown[]
    planned?: { hasBegun: boolean }
  }
}

/** Adapts the data directory to the ports and certificates of the new simulated cluster. Returns the runs. */
function moved(dataDir: string, { nodes }: Simulator, sshPort: number): { stored: StoredRun[]; scheduled: number[] } {
  const database = new SQLite(join(dataDir, 'steward.db'))
  const { endpoints } = database.prepare('select endpoints from connections').get() as { endpoints: string }
  const now = (JSON.parse(endpoints) as object[]).map((endpoint, at) => {
    const { host, port, fingerprint } = nodes[at] ?? expect.fail('it has more nodes')
    return { ...endpoint, host, port, fingerprint }
  })
  database.prepare('update connections set endpoints = ?').run(JSON.stringify(now))
  database.prepare('update channels set port = ?').run(sshPort)
  const rows = database.prepare('select id, record from runs order by id').all() as { id: number; record: string }[]
  const stored: StoredRun[] = rows.map(({ id, record }) => ({ id, record: JSON.parse(record) }))
  // Earlier releases stored a scheduled change as a run.
  const scheduled = database.prepare("select 1 from sqlite_master where name = 'schedules'").get()
    ? (database.prepare('select run from schedules where recurring is null').pluck().all() as number[])
    : stored.flatMap(({ id, record }) => (record.planned?.hasBegun === false ? id : []))
  database.close()
  return { stored, scheduled }
}
