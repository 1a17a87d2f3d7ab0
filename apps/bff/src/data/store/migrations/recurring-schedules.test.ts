import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sql } from 'kysely'
import { expect, onTestFinished, test } from 'vitest'
import { openDatabase } from '../database.ts'
import { scheduleStore } from '../tables/schedules.ts'
import { migrations } from './migrations.ts'

/** Migrates a database of the last release without recurring schedules, which has one scheduled change. */
async function migrate() {
  const directory = mkdtempSync(join(tmpdir(), 'steward-recurring-'))
  const old = await openDatabase(directory, Object.fromEntries(Object.entries(migrations).slice(0, 24)))
  const confirmed = JSON.stringify({ record: { runbook: 'many', input: {}, facts: null, steps: [] } })
  await sql`insert into schedules (cluster, runbook, input, window_from, window_until, must_match, user, actor, address,
      created_at, run, key, confirmed, status)
    values ('home', 'many', '{}', 2000, 3000, 1, 'lena@pve', '{"kind":"user"}', '10.0.0.5', 1000, 7, 'key-7',
      ${confirmed}, '{"kind":"waiting","reason":"time"}')`.execute(old)
  await old.destroy()
  const database = await openDatabase(directory)
  onTestFinished(async () => {
    await database.destroy()
    rmSync(directory, { recursive: true, force: true })
  })
  return database
}

test('a scheduled change stays a one-time schedule', async () => {
  expect(await scheduleStore(await migrate()).list()).toMatchObject([
    { id: 1, run: 7, key: 'key-7', recurring: null, window: { from: 2000, until: 3000 }, user: 'lena@pve' },
  ])
})

test('a run has one restore test at most, and skipped tests have no run', async () => {
  const database = await migrate()
  const insert = (run: number | null) =>
    sql`insert into restore_tests (cluster, vmid, at, run, result, says)
      values ('home', 101, 1000, ${run}, 'skipped', '{}')`.execute(database)
  for (const run of [null, null, 8]) await insert(run)
  await expect(insert(8)).rejects.toThrow('UNIQUE')
  expect(await database.selectFrom('restore_tests').select('run').execute()).toHaveLength(3)
})
