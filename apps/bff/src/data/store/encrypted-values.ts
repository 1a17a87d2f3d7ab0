import type SQLite from 'better-sqlite3'
import { hasTable } from './integrity.ts'
import { tryDecrypt, type SecretCipher } from './secret-cipher.ts'

/**
 * Every column that stores an encrypted value, for checking and rotating the key. `purpose` is an SQL expression for
 * the purpose that the value was sealed with, and identifies the row.
 */
const places = {
  token: { table: 'connections', column: 'token', purpose: "'connection/' || id || '/token'" },
  board: { table: 'board_access', column: 'token', purpose: "'board/' || board || '/' || cluster" },
  ssh: { table: 'channel_keys', column: 'private_key', purpose: "'channel/key'" },
  target: { table: 'notification_targets', column: 'secrets', purpose: "'notification-target/' || id" },
  pve: { table: 'pve_keys', column: 'sealed', purpose: "'pve-key/' || cluster" },
  push: { table: 'settings', column: 'value', purpose: "iif(key = 'push-keys', key, null)" },
  backup: { table: 'settings', column: 'value', purpose: "iif(key = 'backup-password', key, null)" },
  run: { table: 'run_secrets', column: 'sealed', purpose: "'run-secret/' || id" },
  text: { table: 'text_keys', column: 'sealed', purpose: "'text-key'" },
  actor: { table: 'actor_tokens', column: 'sealed', purpose: "'actor-token/' || cluster || '/' || user" },
  settings: {
    table: 'saved_settings',
    column: 'sealed',
    purpose: "'saved-settings/' || cluster || '/' || node || '/' || installation || '/' || saved_at",
  },
  signIn: {
    table: 'kept_sign_ins',
    column: 'sealed',
    purpose: "'kept-sign-in/' || run || '/' || cluster || '/' || user",
  },
} as const

export type EncryptedValueKind = keyof typeof places
export type EncryptedValue = { kind: EncryptedValueKind; purpose: string; sealed: string }

const isKind = (name: string): name is EncryptedValueKind => name in places

export function listEncryptedValues(sqlite: SQLite.Database): EncryptedValue[] {
  return Object.keys(places)
    .filter(isKind)
    .flatMap((kind) => {
      const { table, column, purpose } = places[kind]
      if (!hasTable(sqlite, table)) return []
      const query = `select ${purpose} as purpose, ${column} as sealed from ${table} where ${purpose} is not null and ${column} is not null`
      const rows = sqlite.prepare<[], Omit<EncryptedValue, 'kind'>>(query).all()
      return rows.map((row) => ({ kind, ...row }))
    })
}

/** The encrypted values that this seal cannot decrypt; all of them if `seal` is null. */
export const undecryptableValues = (sqlite: SQLite.Database, seal: SecretCipher | null): EncryptedValue[] =>
  listEncryptedValues(sqlite).filter(
    ({ sealed, purpose }) => seal === null || tryDecrypt(seal, sealed, purpose) === null,
  )

/**
 * Whether the seal decrypts the stored secrets. Stored sign-ins do not count, because users can simply sign in again.
 */
export const canDecryptSecrets = (sqlite: SQLite.Database, seal: SecretCipher | null): boolean =>
  undecryptableValues(sqlite, seal).every(({ kind }) => kind === 'signIn')

export function replaceEncryptedValue(sqlite: SQLite.Database, value: EncryptedValue, sealed: string | null): void {
  const { table, column, purpose } = places[value.kind]
  sqlite.prepare(`update ${table} set ${column} = ? where ${purpose} = ?`).run(sealed, value.purpose)
}

export function deleteEncryptedValue(sqlite: SQLite.Database, value: EncryptedValue): void {
  const { table, purpose } = places[value.kind]
  sqlite.prepare(`delete from ${table} where ${purpose} = ?`).run(value.purpose)
}

/** Re-encrypts with `to` every value that `from` can decrypt. */
export function reencryptSecrets(sqlite: SQLite.Database, from: SecretCipher, to: SecretCipher): void {
  for (const value of listEncryptedValues(sqlite)) {
    const secret = tryDecrypt(from, value.sealed, value.purpose)
    if (secret !== null) replaceEncryptedValue(sqlite, value, to.seal(secret, value.purpose))
  }
}
