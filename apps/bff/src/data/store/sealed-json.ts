import { maskedValue, stringifyGuestSecrets } from '@steward/pve-format'
import { sqliteConnectionOf, type Database } from './database.ts'
import { createSecretCipher, generateEncryptionKey, tryDecrypt, type SecretCipher } from './secret-cipher.ts'
import { AppError } from '../../runtime/app-error.ts'

// Runs, schedules and drafts are JSON that SQL queries look into, so only their secret strings are encrypted. These
// have a key of their own: replacing Steward's key, or leaving them out of a backup, then changes a single row.

const keyPurpose = 'text-key'
const textPurpose = 'sealed-text'
/** Stands for a secret whose key is gone. Nothing that contains it may be sent. */
const lostValue = `${maskedValue}(lost)`

type TextKey = { cipher: SecretCipher; sealed: string }
const keys = new WeakMap<Database, TextKey>()

/** Call before runs, schedules or drafts are used. A new key is only stored with the first secret. */
export function loadTextKey(database: Database, seal: SecretCipher): void {
  const stored = sqliteConnectionOf(database).prepare<[], string>('select sealed from text_keys').pluck().get()
  const sealed = stored ?? seal.seal(generateEncryptionKey().toString('hex'), keyPurpose)
  keys.set(database, { sealed, cipher: createSecretCipher(Buffer.from(seal.open(sealed, keyPurpose), 'hex')) })
}

function keyOf(database: Database): TextKey {
  const key = keys.get(database)
  if (!key) throw new Error('loadTextKey was not called')
  return key
}

function storeKey(database: Database, { sealed }: TextKey): void {
  const sqlite = sqliteConnectionOf(database)
  sqlite.prepare('insert or ignore into text_keys (id, sealed) values (1, ?)').run(sealed)
  // The open transaction may be another caller's, and be rolled back. A full disk also fails the caller's own write.
  if (sqlite.inTransaction)
    database
      .replaceInto('text_keys')
      .values({ id: 1, sealed })
      .execute()
      .catch(() => undefined)
}

export function toSealedJson(database: Database, value: unknown, source?: unknown): string {
  let count = 0
  function seal(text: string, masked: string) {
    const key = keyOf(database)
    if ((count += 1) === 1) storeKey(database, key)
    return { $sealed: key.cipher.seal(text, textPurpose), masked }
  }
  const json = stringifyGuestSecrets(value, seal, source)
  // Otherwise a user could have a text from a backup decrypted, by storing it and reading it back.
  if (json.split('"$sealed":').length !== count + 1) throw new AppError('bad-input', 'No field may be named $sealed.')
  return json
}

const isSealed = (value: unknown): value is { $sealed: string; masked: string } =>
  typeof value === 'object' &&
  value !== null &&
  '$sealed' in value &&
  'masked' in value &&
  typeof value.masked === 'string'

export function parseSealedJson(database: Database, json: string): ReturnType<typeof JSON.parse> {
  if (!json.includes('"$sealed"')) return JSON.parse(json)
  const { cipher } = keyOf(database)
  return JSON.parse(json, (_, value: unknown) =>
    isSealed(value)
      ? (tryDecrypt(cipher, value.$sealed, textPurpose) ?? value.masked.replace(maskedValue, lostValue))
      : value,
  )
}

export const hasLostSecret = (value: unknown): boolean => JSON.stringify(value ?? null).includes(lostValue)
