import { accessSync, constants, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { Kysely, SqliteDialect } from 'kysely'
import { Migrator, type Migration } from 'kysely/migration'
import { ConfigError } from '../config.ts'
import { copyForBuild, keepBuild, lastBuild } from './build-copies.ts'
import { cleanDrafts } from './clean-drafts.ts'
import { cleanVersions } from './clean-versions.ts'
import { migrations } from './migrations.ts'
import { keepPrivate, makePrivate } from './private-files.ts'
import type { Tables } from './schema.ts'

export type Database = Kysely<Tables>

/**
 * Opens the database in the data folder, and migrates it to this version after a backup. With a `build`, there is also
 * a backup before another build of Steward uses it. Throws ConfigError with instructions if the folder or file cannot be
 * used.
 */
export async function openDatabase(
  dataDir: string,
  steps: Record<string, Migration> = migrations,
  build: string | null = null,
): Promise<Database> {
  prepareFolder(dataDir)
  const file = join(dataDir, 'steward.db')
  keepPrivate(dataDir)
  const sqlite = openFile(file)
  const leaveLog = emptyLog(sqlite)
  const close = () => {
    leaveLog()
    sqlite.close()
  }
  const database = new Kysely<Tables>({
    dialect: new SqliteDialect({ database: { prepare: keepPrepared(sqlite), close } }),
  })
  try {
    await migrate({ database, sqlite, file, steps, build })
    // This includes the backup.
    keepPrivate(dataDir)
  } catch (error) {
    await database.destroy()
    throw error
  }
  return database
}

/** Removed data remains in the log beside the database until the log is emptied. */
const emptiedMs = 10 * 60_000

function emptyLog(sqlite: SQLite.Database): () => void {
  const timer = setInterval(() => sqlite.pragma('wal_checkpoint(TRUNCATE)'), emptiedMs)
  timer.unref()
  return () => clearInterval(timer)
}

const mostPrepared = 200

/**
 * Kysely prepares a statement for each query. SQLite's part of it is invisible to the garbage collector: the statements
 * for 5,000 new guests once took 130 MiB. Now each text is prepared once, and only the last ones used are kept.
 */
function keepPrepared(sqlite: SQLite.Database) {
  const kept = new Map<string, SQLite.Statement<unknown[]>>()
  return (sql: string) => {
    const statement = kept.get(sql) ?? sqlite.prepare<unknown[]>(sql)
    kept.delete(sql)
    kept.set(sql, statement)
    const [oldest] = kept.keys()
    if (kept.size > mostPrepared && oldest !== undefined) kept.delete(oldest)
    return statement
  }
}

export function prepareFolder(dataDir: string) {
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 })
    accessSync(dataDir, constants.R_OK | constants.W_OK | constants.X_OK)
  } catch {
    throw new ConfigError(
      `The data folder ${dataDir} cannot be written. Give this user the right to write there, or set STEWARD_DATA_DIR to another folder.`,
    )
  }
}

function openFile(file: string): SQLite.Database {
  try {
    makePrivate(file)
    const sqlite = new SQLite(file)
    sqlite.pragma('journal_mode = WAL')
    sqlite.pragma('foreign_keys = ON')
    // Removed data must not remain in free pages: runs contain what people typed.
    sqlite.pragma('secure_delete = ON')
    // A run saves each call before it sends it, which must also survive a power failure.
    sqlite.pragma('synchronous = FULL')
    // 2 MiB instead of 16: the system caches the file anyway, and gives that memory back when it is needed.
    sqlite.pragma('cache_size = -2048')
    return sqlite
  } catch (error) {
    throw new ConfigError(
      `The database ${file} cannot be opened (${error instanceof Error ? error.message : String(error)}). Restore it from a backup, or move it away to start afresh.`,
    )
  }
}

type Store = {
  database: Database
  sqlite: SQLite.Database
  file: string
  steps: Record<string, Migration>
  build: string | null
}

async function migrate({ database, sqlite, file, steps, build }: Store) {
  const migrator = new Migrator({ db: database, provider: { getMigrations: () => Promise.resolve(steps) } })
  const known = new Set(Object.keys(steps))
  const applied = appliedMigrations(sqlite)
  const newer = applied.filter((name) => !known.has(name))
  if (newer.length > 0)
    throw new ConfigError(
      `The database ${file} was written by a newer Steward (it knows ${newer.join(', ')}). Start that version again, or go back to the data from before the update: steward restore`,
    )
  cleanDrafts(sqlite)
  const pending = [...known].filter((name) => !applied.includes(name))
  if (pending.length > 0) cleanVersions(sqlite)
  if (applied.length > 0 && pending.length > 0) await sqlite.backup(`${file}.before-${pending[0]}`)
  else if (applied.length > 0 && build !== null && lastBuild(sqlite) !== build) await copyForBuild(sqlite, file, build)
  // All or nothing: half-migrated data would be copied at the next start, and that copy taken for the way back.
  sqlite.exec('begin')
  const { error } = await migrator.migrateToLatest()
  if (!error && build !== null) keepBuild(sqlite, build)
  // SQLite itself ends the transaction when the disk is full.
  if (sqlite.inTransaction) sqlite.exec(error ? 'rollback' : 'commit')
  if (error)
    throw new ConfigError(
      `The database ${file} could not be brought to this version (${error instanceof Error ? error.message : JSON.stringify(error)}). It is unchanged.`,
    )
}

export function appliedMigrations(sqlite: SQLite.Database): string[] {
  const table = sqlite.prepare("select 1 from sqlite_master where type = 'table' and name = 'kysely_migration'").get()
  if (table === undefined) return []
  return sqlite
    .prepare('select name from kysely_migration order by name')
    .pluck()
    .all()
    .map((name) => String(name))
}
