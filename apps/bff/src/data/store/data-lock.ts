import { join } from 'node:path'
import SQLite from 'better-sqlite3'
import { ConfigError } from '../../config.ts'
import { prepareFolder } from './database.ts'
import { diskFull, errorCode, fileProblemOf } from './file-errors.ts'

/** Without a reference, a lock would end with the next collection of garbage. */
const held = new Set<SQLite.Database>()

export const lockPath = (dataDir: string): string => join(dataDir, 'steward.lock')

/**
 * Locks a file and returns the function that unlocks it; null if it is locked already. A lock of the system also ends
 * when the process is killed, and also counts between containers.
 */
export function tryLock(file: string): (() => void) | null {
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

/** As `tryLock`, for the data folder. */
export function tryLockData(dataDir: string): (() => void) | null {
  prepareFolder(dataDir)
  const file = lockPath(dataDir)
  try {
    return tryLock(file)
  } catch (error) {
    if (fileProblemOf(error, dataDir) === 'disk-full') throw diskFull(dataDir)
    throw new ConfigError(
      `${file} cannot be written (${errorCode(error)}). Give it to the user that runs Steward, or delete it.`,
    )
  }
}

/**
 * Keeps a second server from using the same data: it would send each notification again and start each planned change
 * again.
 */
export function lockData(dataDir: string): () => void {
  const unlock = tryLockData(dataDir)
  if (unlock) return unlock
  throw new ConfigError(
    `Another Steward is running with the data in ${dataDir}. Stop it first, or start this one with --data-dir and another folder.`,
  )
}
