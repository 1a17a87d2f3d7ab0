import type { DataRollback } from '@steward/contracts'
import type SQLite from 'better-sqlite3'
import { hasTable } from '../integrity.ts'

/** The key of the setting that holds the last `DataRollback`. */
export const rollbackSettingKey = 'data-rollback'
/** The key of the per-cluster setting that holds the start time of the newest PVE task seen so far. */
export const seenTasksSettingKey = (cluster: string): string => `seen-tasks/${cluster}`

/** A setting rather than a column, because restored data may be from any earlier release. */
export const pausedEmbedPrefix = 'paused-embed/'

/** An embed may have been removed in the lost data, so its key waits for an administrator's confirmation. */
export function pauseEmbeds(sqlite: SQLite.Database): void {
  if (!hasTable(sqlite, 'board_embeds')) return
  sqlite
    .prepare("insert or replace into settings (key, value) select ? || id, 'true' from board_embeds")
    .run(pausedEmbedPrefix)
}

/** The time of the newest record in the data; null if there is none. */
export function lastStoredAt(sqlite: SQLite.Database): number | null {
  const query =
    'select max(at) from (select at from pictures union all select * from (select at from audit order by seq desc limit 1))'
  return sqlite.prepare<[], number | null>(query).pluck().get() ?? null
}

/**
 * Skips ahead in the run ids. The lost data already used the next ones, and links in its notifications must not open
 * other runs.
 */
export function skipRunIds(sqlite: SQLite.Database): void {
  if (!hasTable(sqlite, 'runs')) return
  const { changes } = sqlite.prepare("update sqlite_sequence set seq = seq + 1000 where name = 'runs'").run()
  if (changes === 0) sqlite.exec("insert into sqlite_sequence (name, seq) values ('runs', 1000)")
}

/** The lost data may have used the id that a recurring schedule has reserved for its next run. */
function reserveNewRunIds(sqlite: SQLite.Database): void {
  if (!sqlite.prepare("select 1 from pragma_table_info('schedules') where name = 'recurring'").get()) return
  const reserve = sqlite.prepare("update sqlite_sequence set seq = seq + 1 where name = 'runs' returning seq").pluck()
  for (const former of sqlite.prepare('select run from schedules where recurring is not null').pluck().all()) {
    sqlite.prepare('update schedules set run = ? where run = ?').run(reserve.get(), former)
  }
}

/**
 * Marks data that is about to be restored, and unpairs its devices, whose keys have changed since. They are removed
 * here because the release that starts next may be an older one, which would report their keys as copied.
 */
export function markRestored(sqlite: SQLite.Database, cause: 'restore' | 'downgrade', at: number): DataRollback {
  const devices: string[] = []
  if (hasTable(sqlite, 'board_devices')) {
    const names = sqlite.prepare<[], string>('select name from board_devices where board is not null order by name')
    devices.push(...names.pluck().all())
    sqlite.exec('delete from board_devices')
  }
  // Any session may have been ended since. Scheduled changes wait for their user's next sign-in.
  sqlite.exec('delete from sessions')
  if (hasTable(sqlite, 'kept_sign_ins')) sqlite.exec('update kept_sign_ins set sealed = null')
  pauseEmbeds(sqlite)
  skipRunIds(sqlite)
  reserveNewRunIds(sqlite)
  const rollback: DataRollback = { cause, at, to: lastStoredAt(sqlite), devices }
  sqlite.prepare('delete from settings where key like ?').run(seenTasksSettingKey('%'))
  sqlite
    .prepare('insert or replace into settings (key, value) values (?, ?)')
    .run(rollbackSettingKey, JSON.stringify(rollback))
  return rollback
}
