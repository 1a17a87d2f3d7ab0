import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { expect, onTestFinished, test } from 'vitest'
import type { Simulator } from '@steward/testing/start-simulator'
import { tickUntil } from '../../changes/runs/testing/steps.ts'
import { appliedMigrations } from '../../data/store/database.ts'
import { loadSecretCipher } from '../../data/store/secret-cipher.ts'
import { freePort } from '../listen.ts'
import { openSimulator } from '../simulator.ts'
import {
  callAsRoot,
  eventually,
  guestsOf,
  startSteward,
  testClock,
  type TestBrowser,
  type TestClock,
} from '../steward.ts'
import { recordedFormats, unpackRecording } from './recordings.ts'

test.each(recordedFormats())('data of format %s opens whole, and its unfinished runs continue', async (format) => {
  const { dataDir, recordedAt, cookies } = unpackRecording(format)
  const hadBoards = format >= '0010'
  const simulator = await openSimulator(['--speed', '20'])
  onTestFinished(() => simulator.stop())
  // Another test's SSH server may listen on the recorded port, and would show another host key.
  const { stored, scheduled, lastMigration } = moved(dataDir, simulator, await freePort())
  expect(lastMigration).toMatch(new RegExp(`^${format}-`))
  expect(stored.length).toBeGreaterThan(5)
  if (format >= '0028') await recreateSnapshotToken(dataDir, simulator)
  const clock = testClock()
  clock.jump(recordedAt + 600 - clock.now() / 1000)
  const steward = await startSteward({}, dataDir, {}, clock)
  onTestFinished(() => steward.end())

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
  // The recording of 0015 has none.
  if (format !== '0015') expect(settings.thresholds).toEqual({ 'certificate-expiring.soon': 9 })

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
    // The steps of a batch are its child runs.
    if (run.runs.length === 0) expect(idsOf(run.steps), run.runbook).toEqual(idsOf(record.steps))
  }
  expect(await root.call('checkAudit')).toMatchObject({ firstBroken: null })
  const commands = commandVersionsIn(dataDir)
  const { nodes } = await root.call('readChannel', { params })
  // The node has an earlier script, which remains in use.
  expect(nodes.find(({ node }) => node === 'birch')?.state).toMatch(/^(proven|outdated)$/)
  // Up to format 0018 its script is older than all that Steward knows.
  if (format >= '0028') expect(commands).toMatchObject({ 'guest-unlock': 1, 'packages-upgrade': 1 })
  expect(commands['guest-updates-start']).toBe(format >= '0036' ? 1 : undefined)
  expect((await root.call('listBoards')).map((board) => board.name)).toEqual(hadBoards ? ['Home'] : [])
  expect((await root.call('listTargets')).map((target) => target.name)).toEqual(hadBoards ? ['Phone'] : [])

  if (format >= '0028') await expectUnattendedWork(root, cluster, format)

  clock.jump(3600)
  await root.signIn(cluster)
  for (const id of scheduled) {
    const run = { cluster, run: String(id) }
    const end = async () => {
      const ended = await tickUntil({ steward }, { ticks: 400, tickSec: 1 }, async () => {
        const now = await root.call('readRun', { params: run })
        return (now.endedAt !== null || now.state === 'needs-attention') && now
      })
      return ended ?? expect.fail('a scheduled run does not end')
    }
    // This cluster has problems that the recorded one did not have. They are checked after the plans are compared.
    if ((await end()).problem?.key === 'planned.problems')
      await root.call('decideRun', { params: run, body: { what: 'start-now' } })
    expect(await end()).toMatchObject({ state: 'succeeded', problem: null })
  }
  if (format >= '0028') await expectSnapshotScheduleToRun(root, cluster, clock)
  expect(steward.log()).not.toContain('"level":50')
})

const idsOf = (steps: readonly { id: string }[]) => steps.map(({ id }) => id)

async function expectUnattendedWork(root: TestBrowser, cluster: string, format: string) {
  const params = { cluster }
  const schedules = (await root.call('listSchedules', { params })).toSorted((a, b) => a.id - b.id)
  expect(schedules).toMatchObject([
    { definition: { action: { kind: 'shutdown' }, recurrence: { cron: '0 23 * * *' } }, paused: { by: 'root@pam' } },
    { definition: { action: { kind: 'restore-test', guests: { vmids: [101] } } } },
    { definition: { action: { kind: 'snapshot', 'keep-last': 7 } }, results: [{ run: expect.any(Number) }] },
  ])
  expect((await root.call('listRestoreTests', { params })).tests).toMatchObject([{ vmid: 101, result: 'proven' }])
  const { guests } = await root.call('listGuestUpdates', { params })
  expect(guests.filter(({ settings }) => settings)).toMatchObject([
    // Migration 0035 has withdrawn the rollback that earlier releases turned on unasked.
    { vmid: 103, settings: { rollBack: format >= '0035', reboot: true } },
  ])
  const update = (await root.call('listRuns', { params })).find(({ runbook }) => runbook === 'guest-update')
  const { steps, state } = await root.call('readRun', { params: { cluster, run: String(update?.id) } })
  expect(steps.find(({ id }) => id === 'install')).toMatchObject({ state: 'done' })
  // The guest of this simulated cluster has never installed anything.
  expect(state).not.toBe('succeeded')
}

/** Up to format 0036, its `keep-last` was stored as `keepCount`. */
async function expectSnapshotScheduleToRun(root: TestBrowser, cluster: string, clock: TestClock) {
  const schedules = await root.call('listSchedules', { params: { cluster } })
  const { next } = schedules.find(({ definition }) => definition.action.kind === 'snapshot') ?? expect.fail()
  const params = { cluster, run: String(next?.run) }
  await root.call('decideRun', { params, body: { what: 'start-now' } })
  const run = await eventually(async () => {
    clock.jump(1)
    const now = await root.call('readRun', { params })
    return now.endedAt !== null && now
  }, 'the schedule to run')
  expect(run).toMatchObject({ state: 'succeeded', input: { vmid: 110, 'keep-last': 7 } })
}

/** The new simulated cluster lacks the token of the schedule for snapshots. */
async function recreateSnapshotToken(dataDir: string, simulator: Simulator) {
  const database = new SQLite(join(dataDir, 'steward.db'))
  const query = "select cluster, user from schedules where recurring ->> '$.definition.action.kind' = 'snapshot'"
  const { cluster, user } = database.prepare<[], { cluster: string; user: string }>(query).get() ?? expect.fail()
  const path = `/access/users/${user.replace('!', '/token/')}`
  const { value } = Object(await callAsRoot(simulator, { method: 'POST', path, args: { privsep: 0 } }))
  const sealed = loadSecretCipher(dataDir, null).seal(`${user}=${value}`, `actor-token/${cluster}/${user}`)
  database.prepare('update actor_tokens set sealed = ? where user = ?').run(sealed, user)
  database.close()
}

function commandVersionsIn(dataDir: string): Record<string, number> {
  const database = new SQLite(join(dataDir, 'steward.db'), { readonly: true })
  const text = database.prepare('select command_versions from channels').pluck().get()
  database.close()
  return JSON.parse(String(text))
}

type StoredRun = {
  id: number
  record: {
    state: string
    endedAt: number | null
    parent: number | null
    steps: { id: string }[]
    planned?: { hasBegun: boolean }
  }
}

/** Adapts the data directory to the ports and certificates of the new simulated cluster. Returns the runs. */
function moved(dataDir: string, { nodes }: Simulator, sshPort: number) {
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
  const lastMigration = appliedMigrations(database).at(-1)
  database.close()
  return { stored, scheduled, lastMigration }
}
