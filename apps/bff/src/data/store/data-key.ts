import { chmod } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { MissingKey } from '@steward/contracts'
import type SQLite from 'better-sqlite3'
import { AppError } from '../../runtime/app-error.ts'
import { canDecryptSecrets, listEncryptedValues, undecryptableValues } from './encrypted-values.ts'
import { DataError, withFileErrorsExplained } from './file-errors.ts'
import {
  databasePath,
  keyPath,
  writeFileAtomically,
  moveFileAside,
  unusedFileName,
  type DataLocation,
} from './files.ts'
import { discardSecrets } from './lost-secrets.ts'
import { formatKeyFile, generateEncryptionKey, readKeyFile, createSecretCipher } from './secret-cipher.ts'

/**
 * Checks the encryption key without changing anything. Returns null if it decrypts the stored secrets, or on a first
 * start.
 */
export function findKeyProblem(place: DataLocation, sqlite: SQLite.Database): MissingKey | null {
  const file = keyPath(place)
  const key = readKeyFile(file)
  if (typeof key !== 'string')
    return canDecryptSecrets(sqlite, createSecretCipher(key)) ? null : { file, problem: 'wrong' }
  const isNeeded = !canDecryptSecrets(sqlite, null)
  // Steward creates its own key when nothing depends on an earlier one.
  if (place.keyFile === null && key === 'missing' && !isNeeded) return null
  const isSetUp = sqlite.prepare('select 1 from connections').get() !== undefined
  return isNeeded || isSetUp || place.keyFile === null ? { file, problem: key } : null
}

/**
 * Replaces a lost key with a new one. The database is copied first, in case the old key is found later. Safe to repeat
 * after an interruption.
 */
export async function startWithNewKey(place: DataLocation, sqlite: SQLite.Database): Promise<void> {
  const file = keyPath(place)
  const present = readKeyFile(file)
  const opensSome = (key: Buffer) =>
    undecryptableValues(sqlite, createSecretCipher(key)).length < listEncryptedValues(sqlite).length
  // A separate key file is often a read-only secret. Its key then serves as the new one.
  const isKept = typeof present !== 'string' && (place.keyFile !== null || opensSome(present))
  const key = isKept ? present : generateEncryptionKey()
  if (!isKept)
    await withFileErrorsExplained(dirname(file), async () => {
      await moveFileAside(file, '.replaced')
      await writeFileAtomically(file, formatKeyFile(key))
    }).catch((error: unknown) => {
      if (place.keyFile === null || !(error instanceof DataError) || error.problem === 'disk-full') throw error
      // The generic message would blame the data directory, but a separate key file is somewhere else.
      throw new AppError('data-unwritable', error.message, { reason: { key: 'key-unwritable', params: { file } } })
    })
  await withFileErrorsExplained(place.dataDir, async () => {
    const copy = unusedFileName(`${databasePath(place)}.old-key`)
    await sqlite.backup(copy)
    await chmod(copy, 0o600)
    const seal = createSecretCipher(key)
    discardSecrets(sqlite, seal, undecryptableValues(sqlite, seal))
  })
}
