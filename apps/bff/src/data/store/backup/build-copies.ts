import { readdirSync, rmSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Database } from 'better-sqlite3'

/** How many database copies to keep from updates that had no migration. A downgrade only needs the newest ones. */
const kept = 3
const key = 'last-build'

export const readLastBuildId = (sqlite: Database) =>
  sqlite.prepare('select value from settings where key = ?').pluck().get(key) ?? null

export function saveBuildId(sqlite: Database, build: string) {
  sqlite.prepare('insert or replace into settings (key, value) values (?, ?)').run(key, build)
}

export async function copyDatabaseBeforeUpdate(sqlite: Database, file: string, build: string) {
  const prefix = `${file}.before-build-`
  await sqlite.backup(`${prefix}${build}`)
  const copies = readdirSync(dirname(file))
    .filter((name) => name.startsWith(basename(prefix)))
    .map((name) => join(dirname(file), name))
  const byAge = copies.toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
  for (const old of byAge.slice(kept)) rmSync(old, { force: true })
}
