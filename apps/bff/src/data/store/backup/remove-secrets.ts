import type SQLite from 'better-sqlite3'
import { listEncryptedValues, type EncryptedValue, type EncryptedValueKind } from '../encrypted-values.ts'
import { discardSecrets } from '../lost-secrets.ts'
import type { SecretCipher } from '../secret-cipher.ts'

/** `isComplete`: root@pam, or somebody with access to Steward's files, has chosen the password. */
export type BackupPassword = { password: string; isComplete: boolean }

/** Which backups hold each kind of secret. A user with all privileges could create the tokens anyway. */
const heldBy: Record<EncryptedValueKind, 'all' | 'complete' | 'none'> = {
  token: 'all',
  board: 'all',
  actor: 'all',
  pve: 'all',
  push: 'all',
  settings: 'all',
  ssh: 'complete',
  run: 'complete',
  text: 'complete',
  target: 'complete',
  backup: 'complete',
  signIn: 'none',
}

/** Removes from a copy of the database what the reader of the backup must not get. */
export function removeSecretsFromCopy(
  sqlite: SQLite.Database,
  seal: SecretCipher,
  { password, isComplete }: BackupPassword,
): void {
  function isHeld({ kind, sealed, purpose }: EncryptedValue): boolean {
    if (heldBy[kind] !== 'complete') return heldBy[kind] === 'all'
    // The backup's own password, and a target without secrets, reveal nothing.
    return isComplete || [password, '{}'].includes(seal.open(sealed, purpose))
  }
  const removed = listEncryptedValues(sqlite).filter((value) => !isHeld(value))
  if (removed.length > 0) discardSecrets(sqlite, seal, removed)
}
