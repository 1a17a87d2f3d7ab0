import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { newStepRecord } from '@steward/runbooks'
import { sql } from 'kysely'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { runHistory } from '../tables/run-history.ts'
import { runStore } from '../tables/runs.ts'
import { scheduleStore } from '../tables/schedules.ts'
import { migrations } from './migrations.ts'

const input = { runs: [], perNode: 1, note: 'a "quoted" 注释' }
const planned = { from: 2000, until: 3000, at: 1000, hash: 'abc', hasBegun: false }
const plan = { title: { key: 'many.title' }, subject: { kind: 'guest', id: '101' }, checks: [], impact: {} }
const waiting = {
  cluster: 'home',
  runbook: 'many',
  input,
  facts: { guests: [101] },
  user: 'lena@pve',
  address: '10.0.0.5',
  state: 'paused',
  pausedFor: 'time',
  problem: null,
  cancelling: false,
  steps: [newStepRecord('stop')],
  planned,
}

/** Stores the runs in the pre-schedule format, with ids from 1, and then migrates the database. */
async function migrate(...runs: { active: number; record: object }[]) {
  const directory = mkdtempSync(join(tmpdir(), 'steward-schedules-'))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 22)))
  for (const [index, { active, record }] of runs.entries()) {
    await sql`insert into runs (cluster, subject, active, user, key, started_at, record, plan)
      values ('home', 'guest/101', ${active}, 'lena@pve', ${`key-${index}`}, 1000, ${JSON.stringify(record)}, ${JSON.stringify(plan)})`.execute(
      old,
    )
    await sql`insert into run_holds values (${index + 1}, 'home', 'guest/101', 0)`.execute(old)
    await runStore(old).note(index + 1, 1000, 'lena@pve', { step: null, kind: 'state', text: 'paused-time' })
  }
  await old.destroy()
  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true, force: true })
  })
  return { runs: runStore(database), history: runHistory(database), schedules: await scheduleStore(database).list() }
}

test('a scheduled change becomes a one-time schedule with its id, key, log and confirmed plan', async () => {
  const { runs, schedules } = await migrate({ active: 2, record: { ...waiting, viaSsh: ['pve'] } })
  expect(schedules).toEqual([
    {
      id: 1,
      cluster: 'home',
      runbook: 'many',
      input,
      recurring: null,
      window: { from: 2000, until: 3000 },
      mustMatch: true,
      user: 'lena@pve',
      actor: { kind: 'user' },
      address: '10.0.0.5',
      createdAt: 1000,
      follows: null,
      run: 1,
      key: 'key-0',
      confirmed: {
        by: 'lena@pve',
        children: null,
        accepted: [],
        hash: 'abc',
        plan,
        record: {
          runbook: 'many',
          input,
          facts: waiting.facts,
          readingsVersion: expect.any(Number),
          elsewhere: {},
          viaSsh: ['pve'],
          steps: waiting.steps,
        },
      },
      status: { kind: 'waiting', reason: 'time' },
    },
  ])
  expect(await runs.find('home', 1)).toBeNull()
  expect(await runs.log(1)).toHaveLength(1)
  expect(await runs.heldGuests('home')).toEqual(new Set(['101']))
  expect(await runs.reserveId()).toBe(2)
})

test('a clean-up and a stopped change keep what they wait for', async () => {
  const problem = { key: 'planned.missing', params: { privilege: 'VM.PowerMgmt', path: '/vms/101' } }
  const { schedules } = await migrate(
    { active: 2, record: { ...waiting, pausedFor: 'busy', planned: { ...planned, until: null, follows: 7 } } },
    { active: 2, record: { ...waiting, state: 'needs-attention', pausedFor: null, problem } },
  )
  expect(schedules).toMatchObject([
    { run: 1, follows: 7, mustMatch: false, window: { until: null }, status: { kind: 'waiting', reason: 'busy' } },
    { run: 2, status: { kind: 'stopped', problem } },
  ])
})

test('started, ended, cancelled and unscheduled runs stay runs', async () => {
  const { history, schedules } = await migrate(
    { active: 2, record: { ...waiting, planned: { ...planned, hasBegun: true } } },
    { active: 0, record: { ...waiting, state: 'cancelled' } },
    { active: 2, record: { ...waiting, cancelling: true } },
    { active: 2, record: { ...waiting, planned: undefined } },
  )
  expect(schedules).toEqual([])
  expect(await history.list('home')).toHaveLength(4)
})
