import { existsSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { ConfigError } from '../../../config.ts'
import { lockPath, tryLockDataDirectory } from '../data-lock.ts'
import { errorCode, withFileErrorsExplained } from '../file-errors.ts'
import {
  databasePath,
  chownToDataOwner,
  linkOrCopyFile,
  moveFile,
  removeQuietly,
  unusedFileName,
  type DataLocation,
} from '../files.ts'
import { removeBackupLeftovers, withWorkDirectory } from './work-directory.ts'

/** Runs `work` while no server can use the data, with a path at which it can prepare the new database. */
export async function withDataLocked<T>(place: DataLocation, work: (prepared: string) => Promise<T>): Promise<T> {
  const { dataDir } = place
  const running = new ConfigError(`Steward is running with the data in ${dataDir}. Stop it first.`)
  const unlock = tryLockDataDirectory(dataDir)
  if (!unlock) throw running
  try {
    return await withFileErrorsExplained(dataDir, async () => {
      await chownToDataOwner(lockPath(dataDir), dataDir)
      if (mergeLog(databasePath(place)) === 'in-use') throw running
      await removeBackupLeftovers(dataDir)
      return withWorkDirectory(dataDir, (directory) => work(join(directory, 'steward.db')))
    })
  } finally {
    unlock()
  }
}

/**
 * Merges the write-ahead log into the database file. This also detects a running release that is too old to take the
 * lock.
 */
function mergeLog(file: string): 'in-use' | 'free' {
  if (!existsSync(`${file}-wal`)) return 'free'
  let sqlite: SQLite.Database | undefined
  try {
    sqlite = new SQLite(file, { timeout: 500, fileMustExist: true })
    sqlite.pragma('journal_mode = DELETE')
    return 'free'
  } catch (error) {
    // A damaged database is the usual reason for a restore.
    return errorCode(error) === 'SQLITE_BUSY' ? 'in-use' : 'free'
  } finally {
    sqlite?.close()
  }
}

/**
 * Replaces the database with one rename, so that there is a complete one at every moment. Returns where the previous one
 * is kept; null if there was none.
 */
export async function replaceDatabase(place: DataLocation, prepared: string): Promise<string | null> {
  const file = databasePath(place)
  const beside = unusedFileName(`${file}.before-restore`)
  const hasPrevious = existsSync(file)
  await chownToDataOwner(prepared, place.dataDir)
  try {
    if (hasPrevious) await linkOrCopyFile(file, beside)
    // Move the old logs aside, or SQLite would apply the damaged database's log to the new one.
    for (const log of ['-wal', '-journal']) if (existsSync(file + log)) await rename(file + log, beside + log)
    await rm(`${file}-shm`, { force: true })
    await moveFile(prepared, file)
  } catch (error) {
    for (const log of ['-wal', '-journal']) if (existsSync(beside + log)) await rename(beside + log, file + log)
    await removeQuietly(beside)
    throw error
  }
  return hasPrevious ? beside : null
}
