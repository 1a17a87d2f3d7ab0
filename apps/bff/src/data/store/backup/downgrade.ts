import { existsSync, readdirSync, statSync } from 'node:fs'
import { chmod, copyFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import SQLite from 'better-sqlite3'
import { appliedMigrations } from '../database.ts'
import { fileProblemOf } from '../file-errors.ts'
import { databasePath, type DataLocation } from '../files.ts'
import { findDatabaseCorruption } from '../integrity.ts'
import { migrations } from '../migrations/migrations.ts'
import { readLastBuildId } from './build-copies.ts'
import { replaceDatabase, withDataLocked } from './replace-data.ts'
import type { RestoreResult } from './restore.ts'
import { markRestored } from './rollback-record.ts'

export type DowngradeResult = RestoreResult & {
  /** When the copy was made, as a Unix time. */
  from: number
  /** All actions since then, the oldest first; null if the later data is damaged. */
  lost: Action[] | null
}
type Action = { at: number; user: string; action: string; detail: string }

/**
 * Restores the newest pre-update copy of the database that this release can read, and lists the actions that are lost.
 * Returns null if there is no such copy. `build` is the installed build.
 */
export function downgradeData(
  place: DataLocation,
  build: string | null = null,
): Promise<DowngradeResult | 'unused' | null> {
  return withDataLocked(place, async (prepared) => {
    const file = databasePath(place)
    const copies = readdirSync(place.dataDir)
      .filter((name) => /^steward\.db\.before-(?!restore)/.test(name) && !/-(wal|shm|journal)$/.test(name))
      .map((name) => join(place.dataDir, name))
      .toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
    const copy = copies.find(isUnderstood)
    if (build !== null && isUnusedBy(build, file, copy)) return 'unused'
    if (copy === undefined) return null
    const from = Math.floor(statSync(copy).mtimeMs / 1000)
    const lost = existsSync(file) ? doneSince(file, copy) : []
    await copyFile(copy, prepared)
    await chmod(prepared, 0o600)
    const rollback = reading(prepared, (sqlite) => {
      sqlite.pragma('journal_mode = DELETE')
      return markRestored(sqlite, 'downgrade', Math.floor(Date.now() / 1000))
    })
    return { from, lost, rollback, beside: await replaceDatabase(place, prepared) }
  })
}

/**
 * A release that fails before it opens the data makes no copy. The newest copy is then from an earlier update, and
 * restoring it would discard everything since that one.
 */
function isUnusedBy(build: string, file: string, copy: string | undefined): boolean {
  if (!existsSync(file) || !isUnderstood(file)) return false
  if (reading(file, readLastBuildId) === build) return false
  // The previous release may already have been reinstalled.
  return copy === undefined || reading(copy, readLastBuildId) !== build
}

function isUnderstood(copy: string): boolean {
  try {
    const applied = reading(copy, (sqlite) =>
      findDatabaseCorruption(sqlite) === null ? appliedMigrations(sqlite) : [],
    )
    return applied.length > 0 && applied.every((name) => name in migrations)
  } catch (error) {
    // Skip a damaged copy in favour of an older intact one, but do not mistake a full disk for damage.
    if (fileProblemOf(error, dirname(copy)) === 'disk-full') throw error
    return false
  }
}

/**
 * Lists the actions that a downgrade loses, from the audit log, which records every change to a cluster or a setting.
 */
function doneSince(now: string, copy: string): DowngradeResult['lost'] {
  const last = reading(copy, (sqlite) => Number(sqlite.prepare('select max(seq) from audit').pluck().get() ?? 0))
  const query = 'select at, user, action, detail from audit where seq > ? order by seq'
  try {
    return reading(now, (sqlite) => sqlite.prepare<[number], Action>(query).all(last))
  } catch {
    return null
  }
}

function reading<T>(file: string, read: (sqlite: SQLite.Database) => T): T {
  const sqlite = new SQLite(file, { fileMustExist: true })
  try {
    return read(sqlite)
  } finally {
    sqlite.close()
  }
}
