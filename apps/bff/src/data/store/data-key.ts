import { chmod } from 'node:fs/promises'
import { dirname } from 'node:path'
import type { MissingKey } from '@steward/contracts'
import type SQLite from 'better-sqlite3'
import { AppError } from '../../http/app-error.ts'
import { DataError, inFolder } from './file-errors.ts'
import { databasePath, keyPath, replaceContent, setAside, unusedName, type DataLocation } from './files.ts'
import { discardUnreadable } from './lost-secrets.ts'
import { keyText, newKey, readKey, sealWith } from './seal.ts'
import { opensSecrets, sealedValues, unreadableValues } from './sealed-values.ts'

/**
 * Checks the encryption key without changing anything. Returns null if it decrypts the stored secrets, or on a first
 * start.
 */
export function findKeyProblem(place: DataLocation, sqlite: SQLite.Database): MissingKey | null {
  const file = keyPath(place)
  const key = readKey(file)
  if (typeof key !== 'string') return opensSecrets(sqlite, sealWith(key)) ? null : { file, problem: 'wrong' }
  const isNeeded = !opensSecrets(sqlite, null)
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
  const present = readKey(file)
  const opensSome = (key: Buffer) => unreadableValues(sqlite, sealWith(key)).length < sealedValues(sqlite).length
  // A separate key file is often a read-only secret. Its key then serves as the new one.
  const isKept = typeof present !== 'string' && (place.keyFile !== null || opensSome(present))
  const key = isKept ? present : newKey()
  if (!isKept)
    await inFolder(dirname(file), async () => {
      await setAside(file, '.replaced')
      await replaceContent(file, keyText(key))
    }).catch((error: unknown) => {
      if (place.keyFile === null || !(error instanceof DataError) || error.problem === 'disk-full') throw error
      // The generic message would blame the data directory, but a separate key file is somewhere else.
      throw new AppError('data-unwritable', error.message, { reason: { key: 'key-unwritable', params: { file } } })
    })
  await inFolder(place.dataDir, async () => {
    const copy = unusedName(`${databasePath(place)}.old-key`)
    await sqlite.backup(copy)
    await chmod(copy, 0o600)
    discardUnreadable(sqlite, sealWith(key))
  })
}
