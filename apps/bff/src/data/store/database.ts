import { accessSync, constants, mkdirSync, readdirSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import SQLite from 'better-sqlite3'
import { Kysely, SqliteDialect } from 'kysely'
import { Migrator, type Migration } from 'kysely/migration'
import { ConfigError } from '../../config.ts'
import { copyDatabaseBeforeUpdate, saveBuildId, readLastBuildId } from './backup/build-copies.ts'
import { damagedDatabaseError, diskFullError, errorCode, explainFileError, fileProblemOf } from './file-errors.ts'
import { findDatabaseCorruption, hasTable } from './integrity.ts'
import { removeSecretsFromDrafts } from './migrations/clean-drafts.ts'
import { removeSecretsFromVersions } from './migrations/clean-versions.ts'
import { migrations } from './migrations/migrations.ts'
import { restrictDataPermissions, createPrivateFile } from './private-files.ts'
import type { Tables } from './schema.ts'

export type Database = Kysely<Tables>

const connections = new WeakMap<Database, SQLite.Database>()

/** The connection behind a database, for code that also works on copies and on the data of other releases. */
export function sqliteConnectionOf(database: Database): SQLite.Database {
  const sqlite = connections.get(database)
  if (!sqlite) throw new Error('the database was not opened by openDatabase')
  return sqlite
}

/**
 * Opens the database in the data directory, and migrates it to this version after a backup. With a `build`, there is
 * also a backup before another build of Steward uses it. Throws ConfigError with instructions if the directory or file
 * cannot be used.
 */
export async function openDatabase(
  dataDir: string,
  steps: Record<string, Migration> = migrations,
  build: string | null = null,
): Promise<Database> {
  prepareDataDirectory(dataDir)
  const file = join(dataDir, 'steward.db')
  restrictDataPermissions(dataDir)
  const sqlite = openFile(file, dataDir)
  const leaveLog = emptyLog(sqlite)
  const close = () => {
    leaveLog()
    sqlite.close()
  }
  const database = new Kysely<Tables>({
    dialect: new SqliteDialect({ database: { prepare: keepPrepared(sqlite), close } }),
  })
  connections.set(database, sqlite)
  try {
    await migrate({ database, sqlite, file, steps, build })
    // Restrict file permissions, including those of the backup just made.
    restrictDataPermissions(dataDir)
  } catch (error) {
    await database.destroy()
    // Kysely closes only a connection that it has used.
    close()
    throw explainFileError(error, dataDir)
  }
  return database
}

/** How often the write-ahead log is truncated. Deleted data remains in it until then. */
const emptiedMs = 10 * 60_000

function emptyLog(sqlite: SQLite.Database): () => void {
  const timer = setInterval(() => {
    try {
      sqlite.pragma('wal_checkpoint(TRUNCATE)')
    } catch {
      // On a full disk the log keeps its content until the next time. The disk monitor reports the cause.
    }
  }, emptiedMs)
  timer.unref()
  return () => clearInterval(timer)
}

const maxPrepared = 200

/**
 * Caches prepared statements. Kysely prepares one per query, and their native memory is invisible to the garbage
 * collector: the statements for 5,000 new guests took 130 MiB. Each SQL text is prepared once, and only the most
 * recently used are kept.
 */
function keepPrepared(sqlite: SQLite.Database) {
  const kept = new Map<string, SQLite.Statement<unknown[]>>()
  return (text: string) => {
    // On a full disk SQLite rolls back by itself. A second rollback would fail, and its error would hide the cause.
    const sql = text === 'rollback' && !sqlite.inTransaction ? 'select 1' : text
    const statement = kept.get(sql) ?? sqlite.prepare<unknown[]>(sql)
    kept.delete(sql)
    kept.set(sql, statement)
    const [oldest] = kept.keys()
    if (kept.size > maxPrepared && oldest !== undefined) kept.delete(oldest)
    return statement
  }
}

export function prepareDataDirectory(dataDir: string) {
  try {
    mkdirSync(dataDir, { recursive: true, mode: 0o700 })
    accessSync(dataDir, constants.R_OK | constants.W_OK | constants.X_OK)
  } catch (error) {
    if (fileProblemOf(error, dataDir) === 'disk-full') throw diskFullError(dataDir)
    if (errorCode(error) === 'EROFS') throw explainFileError(error, dataDir)
    throw new ConfigError(
      `The data directory ${dataDir} cannot be written. Give this user write access, or set STEWARD_DATA_DIR to another directory.`,
    )
  }
}

function openFile(file: string, dataDir: string): SQLite.Database {
  const wasUsed = readdirSync(dataDir).some((name) => /^steward(\.key|\.db\.before-.*|-.*\.pem)$/.test(name))
  if (wasUsed && statSync(file, { throwIfNoEntry: false })?.size === 0)
    throw damagedDatabaseError(file, 'the file is empty')
  try {
    createPrivateFile(file)
    try {
      return connect(file, 'NORMAL')
    } catch (error) {
      if (fileProblemOf(error, dataDir) !== 'disk-full') throw error
      // In exclusive mode SQLite needs no shared-memory file, so Steward can start and serve reads on a full disk.
      return connect(file, 'EXCLUSIVE')
    }
  } catch (error) {
    const isDamaged = !(error instanceof ConfigError) && fileProblemOf(error, dataDir) === 'damaged'
    throw isDamaged ? damagedDatabaseError(file, errorCode(error)) : explainFileError(error, dataDir)
  }
}

function connect(file: string, locking: 'NORMAL' | 'EXCLUSIVE'): SQLite.Database {
  const sqlite = new SQLite(file)
  try {
    sqlite.pragma(`locking_mode = ${locking}`)
    sqlite.pragma('journal_mode = WAL')
    sqlite.pragma('foreign_keys = ON')
    // Removed data must not remain in free pages: runs contain what users typed.
    sqlite.pragma('secure_delete = ON')
    // A run saves each call before it sends it, which must also survive a power failure.
    sqlite.pragma('synchronous = FULL')
    // 2 MiB instead of 16: the system caches the file anyway, and gives that memory back when it is needed.
    sqlite.pragma('cache_size = -2048')
    const damage = findDatabaseCorruption(sqlite)
    if (damage !== null) throw damagedDatabaseError(file, damage)
    return sqlite
  } catch (error) {
    sqlite.close()
    throw error
  }
}

export const isInExclusiveMode = (sqlite: SQLite.Database): boolean =>
  sqlite.pragma('main.locking_mode', { simple: true }) === 'exclusive'

/**
 * Leaves the exclusive mode used after a start on a full disk, so that backups and other commands can read the database
 * again.
 */
export function endExclusiveMode(database: Database): void {
  const sqlite = sqliteConnectionOf(database)
  if (sqlite.inTransaction || !isInExclusiveMode(sqlite)) return
  // SQLite changes the locking mode only outside WAL mode.
  for (const pragma of ['journal_mode = DELETE', 'locking_mode = NORMAL', 'journal_mode = WAL']) sqlite.pragma(pragma)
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
      `The database ${file} was written by a newer Steward (it knows ${newer.join(', ')}). Start that version again, or restore the data from before the update: steward restore`,
    )
  removeSecretsFromDrafts(sqlite)
  const pending = [...known].filter((name) => !applied.includes(name))
  if (pending.length > 0) removeSecretsFromVersions(sqlite)
  if (applied.length > 0 && pending.length > 0) await sqlite.backup(`${file}.before-${pending[0]}`)
  else if (applied.length > 0 && build !== null && readLastBuildId(sqlite) !== build)
    await copyDatabaseBeforeUpdate(sqlite, file, build)
  // Write nothing if there is nothing to migrate, so that Steward also starts on a full disk.
  if (pending.length === 0 && (build === null || readLastBuildId(sqlite) === build)) return
  // Migrate in one transaction: half-migrated data would be copied at the next start, and a downgrade would restore
  // that copy.
  sqlite.exec('begin')
  const { error } = await migrator.migrateToLatest()
  if (!error && build !== null) saveBuildId(sqlite, build)
  // SQLite itself ends the transaction when the disk is full.
  if (sqlite.inTransaction) sqlite.exec(error ? 'rollback' : 'commit')
  if (fileProblemOf(error, dirname(file)) === 'disk-full') throw error
  if (error)
    throw new ConfigError(
      `The database ${file} could not be migrated to this version (${error instanceof Error ? error.message : JSON.stringify(error)}). It is unchanged.`,
    )
}

export function appliedMigrations(sqlite: SQLite.Database): string[] {
  if (!hasTable(sqlite, 'kysely_migration')) return []
  return sqlite
    .prepare('select name from kysely_migration order by name')
    .pluck()
    .all()
    .map((name) => String(name))
}
