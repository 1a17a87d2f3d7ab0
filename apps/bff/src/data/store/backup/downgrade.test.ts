import { existsSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { sql, type Kysely } from 'kysely'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { buildId } from '../../../version.ts'
import { openDatabase } from '../database.ts'
import { migrations } from '../migrations/migrations.ts'
import { auditLog } from '../tables/audit.ts'
import { downgradeData } from './downgrade.ts'

let dataDir: string
beforeEach(() => void (dataDir = mkdtempSync(join(tmpdir(), 'steward-back-'))))
afterEach(() => rmSync(dataDir, { recursive: true, force: true }))

const place = () => ({ dataDir, keyFile: null })
const copies = () => readdirSync(dataDir).filter((name) => name.includes('.before-'))

/** Simulates running a release briefly, during which the user performs one action. */
async function use(build: string, action: string, steps = migrations) {
  const database = await openDatabase(dataDir, steps, build)
  const entry = { user: 'root@pam', address: '', calls: [], outcome: 'done' as const, cluster: 'home' }
  await auditLog(database).append({ ...entry, at: 1_800_000_000, action, detail: `R-1 ${action}` })
  await database.insertInto('settings').values({ key: action, value: 'set' }).execute()
  await database.destroy()
}

async function restore(build?: string) {
  const back = await downgradeData(place(), build)
  if (back === 'unused') throw new Error('nothing was restored')
  return back
}

function settings(): string[] {
  const sqlite = new SQLite(join(dataDir, 'steward.db'), { readonly: true })
  const keys = sqlite
    .prepare<[], string>("select key from settings where key not in ('last-build', 'data-rollback') order by key")
    .pluck()
    .all()
  sqlite.close()
  return keys
}

test('after an update, the data from before comes back, and what came later is named and kept', async () => {
  await use('one', 'first')
  expect(copies()).toEqual([])
  await use('two', 'second')
  const back = await restore('two')
  expect(settings()).toEqual(['first'])
  expect(back?.lost).toEqual([{ at: 1_800_000_000, user: 'root@pam', action: 'second', detail: 'R-1 second' }])
  expect(existsSync(back?.beside ?? '')).toBe(true)
  await use('one', 'third')
  expect(settings()).toEqual(['first', 'third'])
})

test('the previous release downgrades data that it does not understand', async () => {
  await use('one', 'first')
  const up = async (db: Kysely<never>) => {
    await sql`create table later (id integer) strict`.execute(db)
  }
  await use('two', 'second', { ...migrations, '9999-later': { up } })
  await expect(openDatabase(dataDir, migrations, 'one')).rejects.toThrow('steward restore')
  expect((await restore())?.lost).toHaveLength(1)
  await use('one', 'third')
  expect(settings()).toEqual(['first', 'third'])
})

test('the same build makes no copy, and of many builds the newest three stay', async () => {
  for (let at = 1; at <= 6; at += 1) {
    await use(`b${at}`, `a${at}`)
    await use(`b${at}`, `again${at}`)
    for (const name of copies()) {
      const number = Number(name.at(-1))
      utimesSync(join(dataDir, name), number, number)
    }
  }
  expect(copies()).toEqual(['b4', 'b5', 'b6'].map((build) => `steward.db.before-build-${build}`))
})

test('downgrading from a package with the same code restores the data from before that update', async () => {
  const idOf = (hash: string, stamp: string) =>
    buildId({ hash, stamp, committedAt: 0, repository: null, image: null }) ?? ''
  await use(idOf('one', '1'), 'first')
  await use(idOf('two', '2'), 'second')
  for (const name of copies()) utimesSync(join(dataDir, name), 1, 1)
  await use(idOf('two', '3'), 'third')
  await restore(idOf('two', '3'))
  expect(settings()).toEqual(['first', 'second'])
})

test('a damaged copy does not hide an older one', async () => {
  await use('one', 'first')
  await use('two', 'second')
  writeFileSync(join(dataDir, 'steward.db.before-build-three'), 'half a copy, as a full disk leaves it '.repeat(40))
  expect((await restore())?.lost).toHaveLength(1)
  expect(settings()).toEqual(['first'])
})

test('without a copy nothing changes, and downgrading twice keeps both states', async () => {
  await use('one', 'first')
  expect(await restore()).toBeNull()
  expect(settings()).toEqual(['first'])
  await use('two', 'second')
  await restore()
  const again = await restore()
  expect(again?.lost).toEqual([])
  expect(copies()).toEqual(['steward.db.before-build-two', 'steward.db.before-restore', 'steward.db.before-restore-2'])
})

test('an update that never opened the data does not restore the copy from the update before it', async () => {
  await use('one', 'first')
  expect(await downgradeData(place(), 'two')).toBe('unused')
  await use('two', 'second')
  expect(await downgradeData(place(), 'three')).toBe('unused')
  expect(settings()).toEqual(['first', 'second'])
  // Once the previous release is installed again, the copy is the correct one to restore.
  expect((await restore('one'))?.lost).toHaveLength(1)
  await use('one', 'third')
  expect(await downgradeData(place(), 'three')).toBe('unused')
  expect(settings()).toEqual(['first', 'third'])
})

test('an update that failed between two migrations has changed nothing, however often it was started', async () => {
  const earlier = Object.fromEntries(Object.entries(migrations).slice(0, -1))
  await use('one', 'first', earlier)
  const failing = { ...migrations, '9999-later': { up: () => Promise.reject(new Error('disk full')) } }
  for (let starts = 0; starts < 2; starts += 1)
    await expect(openDatabase(dataDir, failing, 'two')).rejects.toThrow('disk full')
  expect(await downgradeData(place(), 'two')).toBe('unused')
  await use('one', 'second', earlier)
  expect(settings()).toEqual(['first', 'second'])
})
