import type SQLite from 'better-sqlite3'
import { errorCode } from './file-errors.ts'

/** Reads every page of a database, and describes the first damage; null if there is none. */
export function findDatabaseCorruption(sqlite: SQLite.Database): string | null {
  try {
    const result = String(sqlite.pragma('quick_check(1)', { simple: true }))
    return result === 'ok' ? null : (result.split('\n').find((line) => !line.startsWith('***')) ?? result)
  } catch (error) {
    if (error instanceof Error && /^SQLITE_(CORRUPT|NOTADB)/.test(errorCode(error))) return error.message
    throw error
  }
}

/** Whether a table exists. Data from an earlier release lacks the newer tables. */
export const hasTable = (sqlite: SQLite.Database, name: string): boolean =>
  sqlite.prepare("select 1 from sqlite_master where type = 'table' and name = ?").get(name) !== undefined
