import { chmodSync, closeSync, openSync, readdirSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Makes the data directory and Steward's files readable only by their owner, even if they had a wider mode or came from
 * a backup. Files owned by another user are left as they are.
 */
export function restrictDataPermissions(dataDir: string) {
  narrow(dataDir, 0o700)
  for (const name of readdirSync(dataDir)) if (name.startsWith('steward')) narrow(join(dataDir, name), 0o600)
}

/** SQLite creates its log and shared-memory files with the mode of the database file. */
export const createPrivateFile = (file: string) => closeSync(openSync(file, 'a', 0o600))

function narrow(path: string, mode: number) {
  try {
    chmodSync(path, mode)
  } catch {
    // Another user owns the file.
  }
}
