import { randomBytes } from 'node:crypto'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { OwnBackup } from '@steward/contracts'
import { sqliteConnectionOf, type Database } from '../database.ts'
import { fileProblemOf } from '../file-errors.ts'
import { removeQuietly, type DataLocation } from '../files.ts'
import { writeBackup } from './write-backup.ts'
import type { BackupPassword } from './remove-secrets.ts'

/** On-demand backups of Steward's data that are waiting to be downloaded. */
export type BackupDownloads = {
  make(password: BackupPassword): Promise<OwnBackup>
  /** The path of the backup; the caller removes it after sending. */
  find(id: string): string | null
}

export function createBackupDownloads(place: DataLocation, database: Database): BackupDownloads {
  const made = new Map<string, string>()
  async function makeIn(directory: string, password: BackupPassword): Promise<OwnBackup> {
    const id = randomBytes(12).toString('hex')
    const file = join(directory, `steward-backup-${id}`)
    const { bytes } = await writeBackup(place, { file, ...password, live: sqliteConnectionOf(database) })
    made.set(id, file)
    return { id, bytes, isComplete: password.isComplete }
  }
  return {
    async make(password) {
      const earlier = [...made.values()]
      made.clear()
      for (const file of earlier) await removeQuietly(file)
      try {
        return await makeIn(place.dataDir, password)
      } catch (error) {
        if (fileProblemOf(error, place.dataDir) !== 'disk-full') throw error
        // The backup is encrypted, so it is safe to fall back to the system's temporary directory.
        return makeIn(tmpdir(), password).catch(() => Promise.reject(error))
      }
    },
    find(id) {
      const file = made.get(id) ?? null
      made.delete(id)
      return file
    },
  }
}
