import { rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { DataRollback } from '@steward/contracts'
import SQLite from 'better-sqlite3'
import { appliedMigrations } from '../database.ts'
import { canDecryptSecrets, reencryptSecrets } from '../encrypted-values.ts'
import { withFileErrorsExplained } from '../file-errors.ts'
import {
  chownToDataOwner,
  keyPath,
  moveFile,
  removeQuietly,
  moveFileAside,
  syncDirectory,
  writePrivateFile,
  type DataLocation,
} from '../files.ts'
import { findDatabaseCorruption, hasTable } from '../integrity.ts'
import { migrations } from '../migrations/migrations.ts'
import { formatKeyFile, readKeyFile, createSecretCipher } from '../secret-cipher.ts'
import { BackupRefused, decodeBackup } from './backup-file.ts'
import { replaceDatabase, withDataLocked } from './replace-data.ts'
import { markRestored } from './rollback-record.ts'

export type RestoreResult = {
  rollback: DataRollback
  /** Where the previous database is kept; null if there was none. */
  beside: string | null
}
type RestoreOptions = {
  file: string
  /** Called once the data is known not to be in use. The first password that fits is used. */
  passwords: () => Promise<readonly string[]>
  /** This release continues with the data at once, and needs a cluster in it. */
  isForSetup?: boolean
}

/** Where the backup's key is staged until the database has been replaced. */
const stagedKeyPath = (place: DataLocation) => `${keyPath(place)}.restoring`

/**
 * Replaces the data with a backup. Everything is prepared and verified first; renaming the database is the commit
 * point.
 */
export const restoreBackup = (place: DataLocation, options: RestoreOptions): Promise<RestoreResult> =>
  withDataLocked(place, async (prepared) => (await prepareRestore(place, prepared, options))())

/** Unpacks and checks a backup. The returned function replaces the data, which must be locked and closed by then. */
export async function prepareRestore(
  place: DataLocation,
  prepared: string,
  { file, passwords, isForSetup = false }: RestoreOptions,
): Promise<() => Promise<RestoreResult>> {
  const key = await decodeBackup(file, await passwords(), (database) => writePrivateFile(prepared, database))
  const present = readKeyFile(keyPath(place))
  const isSame = typeof present !== 'string' && present.equals(key)
  // A separate key file is managed by the administrator and often read-only, so the restored data is re-encrypted
  // with its key.
  const keptKey = place.keyFile !== null && typeof present !== 'string' && !isSame ? present : null
  const rollback = prepare(prepared, { file, key, keptKey, isForSetup })
  return async () => {
    if (isSame || keptKey) return { rollback, beside: await replaceDatabase(place, prepared) }
    const keyDirectory = dirname(keyPath(place))
    let beside: string | null
    try {
      await withFileErrorsExplained(keyDirectory, () => stageKey(place, key))
      beside = await replaceDatabase(place, prepared)
    } catch (error) {
      await removeQuietly(stagedKeyPath(place))
      throw error
    }
    await withFileErrorsExplained(keyDirectory, () => useStagedKey(place))
    return { rollback, beside }
  }
}

type Unpacked = { file: string; key: Buffer; keptKey: Buffer | null; isForSetup: boolean }

function prepare(prepared: string, { file, key, keptKey, isForSetup }: Unpacked) {
  const sqlite = new SQLite(prepared)
  try {
    // Earlier releases did not check the database before they backed it up.
    const damage = findDatabaseCorruption(sqlite) ?? (hasTable(sqlite, 'settings') ? null : 'it is empty')
    if (damage !== null)
      throw new BackupRefused('damaged', `The database in ${file} is damaged (${damage}). Restore an earlier backup.`)
    // A newer release may have sealed values that this one does not know.
    if ((keptKey || isForSetup) && appliedMigrations(sqlite).some((name) => !(name in migrations)))
      throw new BackupRefused('newer', `${file} was written by a newer Steward. Install that version, then restore it.`)
    if (isForSetup && !sqlite.prepare('select 1 from connections where reading is not null').get())
      throw new BackupRefused('empty', `${file} contains no cluster.`)
    sqlite.pragma('journal_mode = DELETE')
    sqlite.pragma('secure_delete = ON')
    return sqlite.transaction(() => {
      if (keptKey) reencryptSecrets(sqlite, createSecretCipher(key), createSecretCipher(keptKey))
      return markRestored(sqlite, 'restore', Math.floor(Date.now() / 1000))
    })()
  } finally {
    sqlite.close()
  }
}

async function stageKey(place: DataLocation, key: Buffer) {
  const staged = stagedKeyPath(place)
  await rm(staged, { force: true })
  await writePrivateFile(staged, formatKeyFile(key))
  await chownToDataOwner(staged, place.dataDir)
  // Move an unusable key file aside first: if that fails, as for a mounted file, the database has not been replaced
  // yet.
  if (typeof readKeyFile(keyPath(place)) === 'string') await moveFileAside(keyPath(place), '.before-restore')
  await syncDirectory(dirname(staged))
}

async function useStagedKey(place: DataLocation) {
  const file = keyPath(place)
  await moveFileAside(file, '.before-restore')
  await moveFile(stagedKeyPath(place), file)
}

/** Completes a restore that was killed after it had replaced the database, or removes the key of one that had not. */
export async function finishInterruptedRestore(place: DataLocation, sqlite: SQLite.Database): Promise<void> {
  const staged = readKeyFile(stagedKeyPath(place))
  if (staged === 'missing') return
  const opens = (key: Buffer | string) => typeof key !== 'string' && canDecryptSecrets(sqlite, createSecretCipher(key))
  if (opens(staged) && !opens(readKeyFile(keyPath(place))))
    await withFileErrorsExplained(dirname(keyPath(place)), () => useStagedKey(place))
  else await removeQuietly(stagedKeyPath(place))
}
