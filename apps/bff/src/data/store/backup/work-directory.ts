import { mkdtemp, readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { tryLockFile } from '../data-lock.ts'
import { databasePath, chownToDataOwner, removeQuietly, withTemporaryPath } from '../files.ts'

const prefix = 'tmp-steward-'

/**
 * Runs `work` with a private directory for unencrypted copies. It is in the data directory, which holds the same data
 * anyway, and is locked, so that another process can tell whether it is still in use.
 */
export async function withWorkDirectory<T>(dataDir: string, work: (directory: string) => Promise<T>): Promise<T> {
  const directory = await mkdtemp(join(dataDir, prefix))
  return withTemporaryPath(directory, async () => {
    const lock = join(directory, 'lock')
    const unlock = tryLockFile(lock)
    try {
      for (const path of [directory, lock]) await chownToDataOwner(path, dataDir)
      return await work(directory)
    } finally {
      unlock?.()
    }
  })
}

/** Removes the work directories of commands that were killed. */
export async function removeAbandonedWorkDirectories(dataDir: string): Promise<void> {
  for (const name of await readdir(dataDir)) {
    const directory = join(dataDir, name)
    if (name.startsWith(prefix) && isAbandoned(directory)) await removeQuietly(directory)
  }
}

function isAbandoned(directory: string): boolean {
  try {
    const unlock = tryLockFile(join(directory, 'lock'))
    unlock?.()
    return unlock !== null
  } catch {
    // If the lock file cannot even be opened, no process of this user holds it.
    return true
  }
}

/** Matches backups that were never downloaded, and the temporary files of earlier releases. */
const leftover = /^(steward-backup-[0-9a-f]{24}(\.db)?|steward-restore-[A-Za-z0-9]{6}|steward\.db\.before-.*\.taken)$/

/**
 * Removes everything that an interrupted backup or restore has left. The caller holds the lock of the data directory.
 */
export async function removeBackupLeftovers(dataDir: string): Promise<void> {
  await removeAbandonedWorkDirectories(dataDir)
  const inodeOf = async (file: string) => (await stat(file, { bigint: true }).catch(() => null))?.ino
  const database = await inodeOf(databasePath({ dataDir }))
  for (const name of await readdir(dataDir)) {
    const file = join(dataDir, name)
    // A restore that was killed before it replaced the database leaves a hard link to the live one.
    const isAlias = /^steward\.db\.before-restore(-\d+)?$/.test(name) && database && (await inodeOf(file)) === database
    if (isAlias || leftover.test(name)) await removeQuietly(file)
  }
}
