import { copyFileSync, existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { lastBuild } from './build-copies.ts'
import { appliedMigrations } from './database.ts'
import type { Place } from './own-backup.ts'
import { replaceFile } from './put-back.ts'
import { migrations } from './migrations.ts'

export type WentBack = {
  /** When the copy was made, as a Unix time. */
  from: number
  /** The later data, which stays beside the restored one. */
  beside: string
  /** All actions since then, the oldest first. */
  lost: { at: number; user: string; action: string; detail: string }[]
}

/**
 * Puts back the newest copy from before an update that this release understands, and lists the actions since then. Null:
 * there is none. `build`: the installed one.
 */
export function goBack(place: Place, build: string | null = null): WentBack | 'unused' | null {
  const file = join(place.dataDir, 'steward.db')
  const copies = readdirSync(place.dataDir)
    .filter((name) => name.startsWith('steward.db.before-') && !name.startsWith('steward.db.before-restore'))
    .map((name) => join(place.dataDir, name))
    .toSorted((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
  const copy = copies.find(isUnderstood)
  if (build !== null && isUnusedBy(build, file, copy)) return 'unused'
  if (copy === undefined) return null
  const lost = existsSync(file) ? doneSince(file, copy) : []
  const taken = `${copy}.taken`
  copyFileSync(copy, taken)
  const beside = replaceFile(taken, file, place)
  return { from: Math.floor(statSync(copy).mtimeMs / 1000), beside, lost }
}

/**
 * A release that fails before it opens the data makes no copy. The newest copy is then from an earlier update, and
 * restoring it would discard everything since that one.
 */
function isUnusedBy(build: string, file: string, copy: string | undefined): boolean {
  if (!existsSync(file) || !isUnderstood(file)) return false
  if (reading(file, lastBuild) === build) return false
  // The release before may be installed again already.
  return copy === undefined || reading(copy, lastBuild) !== build
}

function isUnderstood(copy: string): boolean {
  try {
    const applied = reading(copy, appliedMigrations)
    return applied.length > 0 && applied.every((name) => name in migrations)
  } catch {
    // A damaged copy must not hide an older one that is whole.
    return false
  }
}

/** The audit log names every change of a cluster and of the settings. */
function doneSince(now: string, copy: string): WentBack['lost'] {
  const last = reading(copy, (sqlite) => Number(sqlite.prepare('select max(seq) from audit').pluck().get() ?? 0))
  return reading(now, (sqlite) =>
    sqlite
      .prepare<[number], WentBack['lost'][number]>(
        'select at, user, action, detail from audit where seq > ? order by seq',
      )
      .all(last),
  )
}

function reading<T>(file: string, read: (sqlite: SQLite.Database) => T): T {
  const sqlite = new SQLite(file)
  try {
    return read(sqlite)
  } finally {
    sqlite.close()
  }
}
