import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { ConfigError } from '../../config.ts'
import { prepareDataDirectory } from './database.ts'
import { diskFullError, errorCode, fileProblemOf } from './file-errors.ts'

/** Keeps the locks referenced: the garbage collector would otherwise release them. */
const held = new Set<SQLite.Database>()

export const lockPath = (dataDir: string): string => join(dataDir, 'steward.lock')

/**
 * Locks a file and returns the unlock function; null if it is already locked. An OS-level lock is released when the
 * process is killed, and also works between containers.
 */
export function tryLockFile(file: string): (() => void) | null {
  const lock = new SQLite(file, { timeout: 0 })
  try {
    // A journal file would need free space.
    lock.pragma('journal_mode = MEMORY')
    lock.exec('begin exclusive')
  } catch (error) {
    lock.close()
    if (errorCode(error) === 'SQLITE_BUSY') return null
    throw error
  }
  held.add(lock)
  return () => {
    held.delete(lock)
    lock.close()
  }
}

/** Locks the data directory and returns the unlock function; null if it is already locked. */
export function tryLockDataDirectory(dataDir: string): (() => void) | null {
  prepareDataDirectory(dataDir)
  const file = lockPath(dataDir)
  try {
    return tryLockFile(file)
  } catch (error) {
    if (fileProblemOf(error, dataDir) === 'disk-full') throw diskFullError(dataDir)
    throw new ConfigError(
      `${file} cannot be written (${errorCode(error)}). Change its owner to the user that runs Steward, or delete it.`,
    )
  }
}

/**
 * Prevents a second server from using the same data: it would send every notification and start every scheduled change
 * twice.
 */
export function lockDataDirectory(dataDir: string): () => void {
  const unlock = tryLockDataDirectory(dataDir)
  if (unlock) return unlock
  throw new ConfigError(
    `Another Steward is running with the data in ${dataDir}. Stop it first, or start this one with a different --data-dir.`,
  )
}
